import { now } from "./runtime.js";
import { Semaphore } from "./semaphore.js";

/** Records have a connection of their own, so that a large batch or page delays no renewal. */
export type Channel = "leases" | "data";

const SERIAL_WINDOW = 16;

/** A kind of command, with its own limit on those in flight. A burst of one kind therefore starves no other. */
export class Lane {
  readonly window: Semaphore;
  /** The lower limit for a proxy that needs a connection for each command. */
  readonly serialWindow = new Semaphore(SERIAL_WINDOW);
  /** When an attempt last ended with a verdict. */
  verdictAt = -Infinity;
  /** Why the latest attempt had no verdict, if it had none. */
  failure: string | undefined;

  constructor(
    readonly channel: Channel,
    size: number,
  ) {
    this.window = new Semaphore(size);
  }

  onVerdict(): void {
    this.verdictAt = now();
    this.failure = undefined;
  }
}

export class Lanes {
  readonly acquire = new Lane("leases", 128);
  readonly renew = new Lane("leases", 128);
  readonly release = new Lane("leases", 128);
  readonly #write = new Lane("data", 128);
  readonly #read = new Lane("data", 32);

  of(command: string): Lane {
    switch (command) {
      case "FG.RENEW":
        return this.renew;
      case "FG.RELEASE":
      case "FG.CANCEL":
      case "FG.LASTEND":
        return this.release;
      case "FG.APPEND":
      case "FG.TRIM":
      case "FG.DELETE":
        return this.#write;
      case "FG.READ":
      case "FG.GET":
        return this.#read;
      default:
        return this.acquire;
    }
  }
}
