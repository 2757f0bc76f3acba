import { setTimeout as sleep } from "node:timers/promises";
import { Cancellation } from "./cancellation.js";
import { ROUND_TRIP_MAX_MS } from "./connection.js";
import {
  FencegateError,
  hasVerdict,
  InDoubtError,
  LoginRefusedError,
  UnreachableError,
  UntrustedProxyError,
} from "./errors.js";
import { RenewalCopy } from "./former.js";
import { type Lane, POLL_MS } from "./lanes.js";
import type { Pool } from "./pool.js";
import type { Words } from "./resp.js";
import type { Attempt } from "./route.js";
import { now, warn } from "./runtime.js";

const ATTEMPT_MIN_MS = 50;
const TRANSIENT = ["UNREACHABLE", "IN_DOUBT", "RECOVERING", "NOT_OWNER", "SUPERSEDED", "TOO_MANY_CONNECTIONS"];

interface Options {
  /** The default is the URL's `timeout`. One attempt gets a third of it. */
  timeoutMs?: number;
  /** A fixed end of the repeats. Otherwise they end after the timeout, in which time with progress does not count. */
  deadline?: number;
  /** A command in doubt is repeated until then, if that is later. It is read again for each attempt. */
  doubtDeadline?: () => number;
  cancellation?: Cancellation;
  /** Whether a command that is in doubt must not be sent again. */
  isAtMostOnce?: boolean;
  /** Whether a command is also repeated after `OVERLOADED`. */
  outlastsOverload?: boolean;
}

/** Repeats commands until they have a verdict, or the deadline has passed. */
export class Exchange {
  deadline: number;
  /** When a command was last sent, or 0 if none was. */
  sentAt = 0;
  wasRepeated = false;
  isInDoubt = false;

  readonly #attemptMs: number;
  readonly #cancellation: Cancellation;

  constructor(
    private readonly pool: Pool,
    private readonly options: Options = {},
  ) {
    const timeoutMs = options.timeoutMs ?? pool.timeoutMs;
    this.deadline = options.deadline ?? now() + timeoutMs;
    this.#attemptMs = timeoutMs / 3;
    this.#cancellation = options.cancellation ?? new Cancellation();
  }

  /** @param blockMs the command's BLOCK option, if any. Above a poll's, it takes no slot of its lane's window. */
  async send<Reply>(words: Words, blockMs = 0): Promise<Reply> {
    const lane = this.pool.lanes.of(words[0]);
    const refusals: FencegateError[] = [];
    const warnAt = now() + 3 * this.#attemptMs;
    const copy = words[0] === "FG.RENEW" ? new RenewalCopy(this.pool.former, words, this.deadline) : undefined;
    for (let failures = 0; ; failures++) {
      this.#cancellation.throwIfAborted();
      if (blockMs <= POLL_MS && !lane.window.tryTake()) {
        await this.#takeSlot(lane);
      }
      const untried = Math.max(this.pool.proxyCount - failures - 1, 0);
      const attempt = this.#plan(blockMs > 0 ? [...words, "BLOCK", blockMs] : words, lane, blockMs, untried, copy);
      const pauseMs = this.#pauseAfter(failures);
      try {
        return (await this.#cancellation.race(this.#run(attempt))) as Reply;
      } catch (error) {
        this.#cancellation.throwIfAborted();
        if (!(error instanceof FencegateError && (this.#isTransient(error) || attempt.isProxyAtFault))) {
          throw error;
        }
        // All waiting commands may have failed together.
        blockMs = Math.min(blockMs, POLL_MS);
        this.wasRepeated = true;
        this.isInDoubt ||= error instanceof InDoubtError;
        if (!this.#isTransient(error)) {
          refusals.push(error);
        }
        const refusal = this.#finalRefusal(refusals, untried);
        if (refusal || now() + pauseMs >= this.#end() || (this.isInDoubt && this.options.isAtMostOnce)) {
          throw refusal ?? refusals[0] ?? new UnreachableError("UNREACHABLE", error.detail);
        }
        if (now() >= Math.max(warnAt, lane.nextWarningAt)) {
          lane.nextWarningAt = now() + 60_000;
          warn(`${words[0]} is still being repeated: ${error.message}`);
        }
      } finally {
        this.sentAt = attempt.sentAt ?? this.sentAt;
      }
      if (refusals.length > 0 && (failures + 1) % this.pool.proxyCount === 0) {
        // Some proxy has not refused in this round, so this is an outage.
        refusals.length = 0;
      }
      await this.#cancellation.race(sleep(pauseMs, undefined, { ref: false }));
    }
  }

  #end(): number {
    return this.isInDoubt ? Math.max(this.deadline, this.options.doubtDeadline?.() ?? 0) : this.deadline;
  }

  async #takeSlot(lane: Lane): Promise<void> {
    const queuedAt = now();
    const deadline = (): number => this.#deadlineAfterProgress(lane.verdictAt - queuedAt);
    if (!(await lane.window.take(() => Math.max(deadline(), this.#end()), this.#cancellation))) {
      throw new UnreachableError("UNREACHABLE", lane.failure ?? "The gate's earlier calls have used up the time");
    }
    this.deadline = deadline();
  }

  #plan(words: Words, lane: Lane, blockMs: number, untried: number, copy: RenewalCopy | undefined): Attempt {
    const remainingMs = this.#end() - now();
    // The proxies that are still to be tried share the time. A command gets at least a third, as commits may be slow.
    const shareMs = (others: number): number =>
      Math.min(this.#attemptMs, Math.max(remainingMs / (others + 1), ROUND_TRIP_MAX_MS));
    const timeoutMs = Math.max(Math.min(shareMs(Math.min(untried, 2)) + blockMs, remainingMs), ATTEMPT_MIN_MS);
    const handshakeMs = Math.min(shareMs(untried), timeoutMs);
    // A repeat would wait for slow commits again. Time for one attempt at the next proxy always remains.
    const extensionMs = Math.max(Math.min(this.#attemptMs, remainingMs - timeoutMs - this.#attemptMs), 0);
    const isBlocking = blockMs > POLL_MS;
    return { words, lane, isBlocking, handshakeMs, timeoutMs, extensionMs, cancellation: this.#cancellation, copy };
  }

  /** Sends the command, and frees its slot afterwards. */
  async #run(attempt: Attempt): Promise<unknown> {
    const { lane } = attempt;
    const plannedEnd = now() + attempt.timeoutMs + attempt.extensionMs;
    if (attempt.isBlocking) {
      lane.blocked++;
    }
    try {
      this.#cancellation.throwIfAborted();
      const reply = await this.pool.route().send(attempt);
      lane.onVerdict();
      return reply;
    } catch (error) {
      if (error instanceof FencegateError) {
        if (this.#isTransient(error)) {
          lane.failure = error.detail;
        } else {
          lane.onVerdict(error);
        }
      }
      // Only a transfer or a blocked event loop makes an attempt last longer than planned.
      this.deadline = this.#deadlineAfterProgress(now() - plannedEnd);
      throw error;
    } finally {
      if (attempt.isBlocking) {
        lane.blocked--;
      } else {
        lane.window.give();
      }
    }
  }

  #deadlineAfterProgress(progressMs: number): number {
    return this.deadline + (this.options.deadline === undefined ? Math.max(progressMs, 0) : 0);
  }

  #isTransient(error: FencegateError): boolean {
    if (error instanceof UntrustedProxyError) {
      return false;
    }
    return TRANSIENT.includes(error.verdict) || (!!this.options.outlastsOverload && hasVerdict(error, "OVERLOADED"));
  }

  /** A refusal is final if all proxies refuse. A refused login is final once all have been tried. */
  #finalRefusal(refusals: FencegateError[], untried: number): FencegateError | undefined {
    const ofLogin = untried > 0 ? undefined : refusals.find((refusal) => refusal instanceof LoginRefusedError);
    return ofLogin ?? refusals[this.pool.proxyCount - 1];
  }

  #pauseAfter(failures: number): number {
    const longestMs = failures === 0 ? 0 : Math.min(10 * 2 ** failures, 1000, this.#attemptMs);
    return Math.round(longestMs * (0.5 + Math.random() / 2));
  }
}
