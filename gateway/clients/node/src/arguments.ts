// TypeScript checks most of this too. In JavaScript, a wrong argument would otherwise be ignored or misread.
// Nothing here uses instanceof, because Jest gives each test file its own built-in classes.
import { types } from "node:util";

const LONE_SURROGATE = /\p{Surrogate}/u;

export function checkType(name: string, value: unknown, type: "boolean" | "function" | "number" | "string"): void {
  if (typeof value !== type) {
    throw new TypeError(`${name} must be a ${type}, but its type is ${value === null ? "null" : typeof value}`);
  }
}

export function checkOptions(options: unknown, ...names: string[]): void {
  const isPlain = Object.prototype.toString.call(options) === "[object Object]";
  if (!isPlain || !Object.keys(options as object).every((key) => names.includes(key))) {
    throw new TypeError(`The last argument must be an object, with only these options: ${names.join(", ")}`);
  }
  const { signal } = options as { signal?: Partial<AbortSignal> };
  if (signal && typeof signal.throwIfAborted !== "function") {
    throw new TypeError("signal must be an AbortSignal, such as the signal property of an AbortController");
  }
}

export function checkName(name: string): void {
  checkType("The name", name, "string");
  if (LONE_SURROGATE.test(name)) {
    throw new TypeError("The name must have no lone surrogate, because UTF-8 cannot encode that");
  }
}

export function checkRange(name: string, value: number, least: number, most: number): void {
  checkType(name, value, "number");
  if (!(value >= least && value <= most)) {
    throw new RangeError(`${name} must be ${least} to ${most}, but is ${value}`);
  }
}

export function checkOffset(name: string, value: number): void {
  checkType(name, value, "number");
  if (!Number.isSafeInteger(value) || value < 0) {
    throw new RangeError(`${name} must be a whole number that is not negative, but is ${value}`);
  }
}

/** Returns a copy, which the caller cannot change between two attempts. */
export function bytesOf(payload: unknown): Buffer {
  if (types.isUint8Array(payload) || (typeof payload === "string" && !LONE_SURROGATE.test(payload))) {
    return Buffer.from(payload);
  }
  throw new TypeError("A payload must be a Uint8Array, or a string without lone surrogates");
}
