import { errorOf } from "./errors.js";

export type Words = [command: string, ...arguments: (string | number | Buffer)[]];

const LINE_BYTES_MAX = 1 << 16;
const LENGTH_MAX = 1 << 24;

/** Encodes a request in RESP. */
export function encode(words: Words): Buffer {
  const parts: Buffer[] = [];
  let text = `*${words.length}\r\n`;
  for (const word of words) {
    if (typeof word === "object") {
      parts.push(Buffer.from(`${text}$${word.length}\r\n`), word);
      text = "\r\n";
    } else {
      text += `$${Buffer.byteLength(String(word))}\r\n${word}\r\n`;
    }
  }
  return parts.length === 0 ? Buffer.from(text) : Buffer.concat([...parts, Buffer.from(text)]);
}

/** Parses RESP2 replies as their bytes arrive. A bulk string becomes a Buffer, and an error a `FencegateError`. */
export class ReplyParser {
  #bytes: Buffer = Buffer.alloc(0);
  #position = 0;
  /** The incomplete arrays, outermost first. */
  readonly #arrays: { items: unknown[]; length: number }[] = [];

  constructor(private readonly onReply: (reply: unknown) => void) {}

  get isInReply(): boolean {
    return this.#arrays.length > 0 || this.#position < this.#bytes.length;
  }

  /** It throws if the bytes are not RESP2. */
  push(chunk: Buffer): void {
    const hasRest = this.#position < this.#bytes.length;
    this.#bytes = hasRest ? Buffer.concat([this.#bytes.subarray(this.#position), chunk]) : chunk;
    this.#position = 0;
    while (this.#position < this.#bytes.length) {
      const end = this.#parseItem(this.#bytes, this.#position);
      if (end === undefined) {
        return;
      }
      this.#position = end;
    }
  }

  /** Returns the position after the item, unless that is incomplete. */
  #parseItem(bytes: Buffer, start: number): number | undefined {
    const type = String.fromCharCode(bytes.readUInt8(start));
    expect("+-:$*".includes(type));
    const next = bytes.indexOf(0x0a, start) + 1;
    if (next === 0) {
      expect(bytes.length - start <= LINE_BYTES_MAX);
      return undefined;
    }
    const line = bytes.toString("utf8", start + 1, next - 2);
    if (type === "+" || type === "-") {
      this.#add(type === "+" ? line : errorOf(line));
      return next;
    }
    const number = Number(line);
    expect(Number.isInteger(number) && (type === ":" || number <= LENGTH_MAX));
    if (type === ":") {
      this.#add(number);
    } else if (number < 0) {
      this.#add(null);
    } else if (type === "$") {
      if (bytes.length < next + number + 2) {
        return undefined;
      }
      this.#add(bytes.subarray(next, next + number));
      return next + number + 2;
    } else if (number === 0) {
      this.#add([]);
    } else {
      this.#arrays.push({ items: [], length: number });
    }
    return next;
  }

  #add(item: unknown): void {
    const array = this.#arrays.at(-1);
    if (!array) {
      this.onReply(item);
    } else if (array.items.push(item) === array.length) {
      this.#arrays.pop();
      this.#add(array.items);
    }
  }
}

function expect(isValid: boolean): void {
  if (!isValid) {
    throw new Error("the reply is not RESP; check the port, and whether the proxy needs fencegate+tls://");
  }
}
