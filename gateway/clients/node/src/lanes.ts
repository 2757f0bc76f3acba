import { type FencegateError, hasVerdict } from "./errors.js";
import { now } from "./runtime.js";
import { Limiter } from "./limiter.js";

/** Records have a connection of their own, so that a large batch or page delays no renewal. */
export type Channel = "leases" | "data";

/** How long the proxy holds a waiting command. A short time shows a silent proxy. */
export const BLOCK_MS = 2000;
/** The shortest block, which goes through the window. With 0, the proxy would not skip a waiter that has died. */
export const POLL_MS = 1;
const BLOCK_SPREAD_MS = 50;
const BLOCK_MAX_MS = 60_000;

/** A kind of command, with its own limit on those in flight. A burst of one kind therefore starves no other. */
export class Lane {
  readonly window: Limiter;
  /** When an attempt last ended with a verdict. */
  verdictAt = -Infinity;
  /** Why the latest attempt had no verdict, if it had none. */
  failure: string | undefined;
  /** The latest verdict, if it reported a grant delay. */
  withheld: FencegateError | undefined;
  /** The number of commands that the proxy holds. */
  blocked = 0;
  nextWarningAt = 0;

  constructor(
    readonly channel: Channel,
    size: number,
  ) {
    this.window = new Limiter(size);
  }

  /** Many waiting commands block for longer, or their repeats would overload the servers. */
  nextBlockMs(): number {
    return BLOCK_MS + Math.round(Math.random() * Math.min(this.blocked * BLOCK_SPREAD_MS, BLOCK_MAX_MS - BLOCK_MS));
  }

  onVerdict(refusal?: FencegateError): void {
    this.withheld = hasVerdict(refusal, "GRANTS_WITHHELD") ? refusal : undefined;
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
      case "FG.FEED":
      case "FG.GET":
      case "FG.LIST":
        return this.#read;
      default:
        return this.acquire;
    }
  }
}
