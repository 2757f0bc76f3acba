/** TypeScript checks these things too. In JavaScript, a wrong argument would otherwise be ignored. */
export function checkOptions(options: unknown, ...names: string[]): void {
  const isPlain = typeof options === "object" && options !== null && !ArrayBuffer.isView(options);
  if (!isPlain || options instanceof AbortSignal || !Object.keys(options).every((key) => names.includes(key))) {
    throw new TypeError(`The last argument must be an object, with only these options: ${names.join(", ")}`);
  }
}

export function checkName(name: unknown): void {
  if (typeof name !== "string") {
    throw new TypeError("The name must be a string");
  }
}

/** Returns a copy, which the caller cannot change between two attempts. */
export function bytesOf(payload: unknown): Buffer {
  if (payload instanceof Uint8Array || (typeof payload === "string" && !/\p{Surrogate}/u.test(payload))) {
    return Buffer.from(payload);
  }
  throw new TypeError("A payload must be a Uint8Array, or a string without lone surrogates");
}
