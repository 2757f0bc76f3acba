import { InvalidRequestError } from "./errors.js";

// The gateway's limits for a batch.
const RECORDS_MAX = 1000;
const BYTES_MAX = 1 << 20;

/** A call's first offset, or its failure. */
export type Outcome = number | Error;

/** Appends that share one command, and so one commit. It takes more until its turn comes. */
export class Batch {
  #parts: Buffer[][] = [];
  #records = 0;
  #bytes = 0;
  #isStarted = false;

  /** @param isOfSends whether a failure must stop the later parts */
  constructor(readonly isOfSends: boolean) {}

  get size(): number {
    return this.#parts.length;
  }

  /** The first part is always taken, so that the gateway refuses one that is empty or too large. */
  tryAdd(payloads: Buffer[]): boolean {
    const records = this.#records + payloads.length;
    const bytes = payloads.reduce((sum, { length }) => sum + length, this.#bytes);
    const fits = payloads.length > 0 && this.#records > 0 && records <= RECORDS_MAX && bytes <= BYTES_MAX;
    if (this.#isStarted || (this.size > 0 && !fits)) {
      return false;
    }
    this.#parts.push(payloads);
    this.#records = records;
    this.#bytes = bytes;
    return true;
  }

  /** Returns the outcomes of the parts. Those of sends end with the first failure. */
  async store(append: (payloads: Buffer[]) => Promise<number>): Promise<Outcome[]> {
    this.#isStarted = true;
    const parts = this.#parts;
    this.#parts = []; // The lock keeps its newest batch.
    const attempt = (payloads: Buffer[]): Promise<Outcome> =>
      append(payloads).catch((error: unknown) => error as Error);
    const outcome = await attempt(parts.flat());
    if (typeof outcome === "number") {
      let next = outcome;
      return parts.map(({ length }) => (next += length) - length);
    }
    if (!(outcome instanceof InvalidRequestError) || parts.length === 1) {
      return parts.map(() => outcome);
    }
    // A payload that is too large must not fail the other calls.
    const outcomes: Outcome[] = [];
    for (const part of parts) {
      outcomes.push(await attempt(part));
      if (this.isOfSends && typeof outcomes.at(-1) !== "number") {
        break;
      }
    }
    return outcomes;
  }
}
