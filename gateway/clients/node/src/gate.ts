import { setTimeout as sleep } from "node:timers/promises";
import { checkName, checkOffset, checkOptions, checkType } from "./arguments.js";
import { Cancellation } from "./cancellation.js";
import { hasVerdict, InDoubtError, LockLostError } from "./errors.js";
import { Exchange } from "./exchange.js";
import { type FeedOptions, type FeedPage, feedPages, type FeedReply } from "./feed.js";
import { type HeldLock, runJob } from "./held.js";
import { type Fields, type Holder, holderOf, leaseOf, readPages, type Waiter, waiterOf } from "./inspection.js";
import { LockSet } from "./lock-set.js";
import { type LockOptions, Locks } from "./locks.js";
import { runInside } from "./nesting.js";
import { Pool } from "./pool.js";
import type { Words } from "./resp.js";
import { Semaphore } from "./semaphore.js";
import { parse } from "./url.js";

/** A record of a log. To resume, store its `bookmark` together with its effect. */
export interface LogRecord {
  offset: number;
  token: bigint;
  payload: Buffer;
  bookmark: string;
  isLastOfBatch: boolean;
}

export type LockSetOptions = Pick<LockOptions, "ttlMs" | "timeoutMs" | "signal">;

export interface ReadOptions {
  /** A bookmark, an offset, or `"first"` for the oldest record that remains. The default is `"start"`. */
  from?: string | number;
  signal?: AbortSignal;
}

type Entry = [offset: number, token: Buffer, payload: Buffer, bookmark: Buffer, isLast: number];
type Page = [bookmark: Buffer, nextOffset: number, entries: Entry[]];

const PAGE_COUNT = 1000;
const OVERLOAD_PAUSE_MS = 500;
const COMMON_OPTIONS = ["ttlMs", "timeoutMs", "signal"];
const LOCK_OPTIONS = [...COMMON_OPTIONS, "minimumHoldMs", "renew"];

/** The connections to the proxies. */
export class Gate {
  readonly #pool: Pool;
  readonly #locks: Locks;
  readonly #closing = new AbortController();
  #closed: Promise<void> | undefined;

  /** Creates a gate that connects at its first use. The default is `FENCEGATE_URL`, or the proxy on this host. */
  constructor(url?: string) {
    const settings = parse(url);
    this.#pool = new Pool(settings);
    this.#locks = new Locks(this.#pool, settings.ttlMs);
  }

  /** Waits for a lock, and fences its earlier holders. It is not reentrant, and fails with `LockTakenError` in time. */
  async lock(name: string, options: LockOptions = {}): Promise<HeldLock> {
    checkName(name);
    checkOptions(options, ...LOCK_OPTIONS);
    return this.#locks.acquire(name, options, this.#orClosing(options.signal), false);
  }

  /** Runs a job under a lock, and releases it. The job's failure comes before that of the release. */
  async withLock<T>(name: string, job: (held: HeldLock) => T | Promise<T>, options?: LockOptions): Promise<T> {
    return runJob(await this.#lockForJob(name, job, LOCK_OPTIONS, options), job);
  }

  /**
   * Acquires 1 to 1,000 locks, all or none, within one timeout. Callers may list the names in any order. It starts
   * again if one is lost meanwhile, and fails like {@link lock}. Writes to different names are not atomic.
   */
  async lockAll(names: Iterable<string>, options?: LockSetOptions): Promise<LockSet> {
    return this.#lockAll(names, false, options);
  }

  /** Runs a job under the locks of {@link lockAll}, and releases them. */
  async withLocks<T>(
    names: Iterable<string>,
    job: (locks: LockSet) => T | Promise<T>,
    options?: LockSetOptions,
  ): Promise<T> {
    checkType("The job", job, "function");
    return runJob(await this.#lockAll(names, true, options), job);
  }

  /**
   * Returns a semaphore with 1 to 1,000 permits, which are the locks `name/0`, `name/1` and so on. The name has at most
   * 120 bytes. All callers must give the same number.
   */
  semaphore(name: string, permits: number, options: Pick<LockOptions, "ttlMs"> = {}): Semaphore {
    checkOptions(options, "ttlMs");
    const { ttlMs = this.#locks.defaultTtlMs } = options;
    const slots = {
      pool: this.#pool,
      locks: this.#locks,
      name,
      permits,
      ttlMs,
      current: permits,
      isStored: false,
      isChecked: false,
    };
    return new Semaphore(slots, this.#closing.signal);
  }

  /** Runs a job as the leader of an election, and returns its result. It starts again if it loses the lock. */
  async lead<T>(
    name: string,
    job: (held: HeldLock) => T | Promise<T>,
    options?: Omit<LockOptions, "timeoutMs">,
  ): Promise<T> {
    for (;;) {
      const held = await this.#lockForJob(name, job, COMMON_OPTIONS, options);
      try {
        const result = await runInside([held], () => job(held));
        await held.flush();
        if (!held.loss) {
          return result;
        }
      } catch (error) {
        // Under Jest, the errors of Node's own modules are no instances of Error.
        const isAborted = (error as Error | undefined)?.name === "AbortError";
        if (!(held.loss && (error instanceof LockLostError || error instanceof InDoubtError || isAborted))) {
          throw error;
        }
      } finally {
        await held.release().catch(() => undefined);
      }
    }
  }

  /** Yields the records up to now. */
  read(name: string, options: ReadOptions = {}): AsyncGenerator<LogRecord, void> {
    return this.#records(name, options, false);
  }

  /** Like {@link read}, but then yields each new record. It waits through outages. */
  follow(name: string, options: ReadOptions = {}): AsyncGenerator<LogRecord, void> {
    return this.#records(name, options, true);
  }

  /** Returns the bookmark after the newest record. */
  async bookmark(name: string): Promise<string> {
    checkName(name);
    const [bookmark] = await this.#send<Page>(["FG.READ", name, "BOOKMARK", "next"]);
    return bookmark.toString();
  }

  /** Yields pages with the records of all names under a prefix, in journal order. It waits through outages. */
  async *feed(prefix: string, options: FeedOptions = {}): AsyncGenerator<FeedPage, void> {
    checkName(prefix);
    checkOptions(options, "from", "signal");
    const cancellation = this.#orClosing(options.signal);
    const send = (words: Words, isAtEnd: boolean) => this.#followedPage<FeedReply>(words, isAtEnd, cancellation);
    yield* feedPages(prefix, options.from ?? "start", PAGE_COUNT, send);
  }

  /** Returns the feed's bookmark after the newest record. */
  async feedBookmark(prefix: string): Promise<string> {
    checkName(prefix);
    const [bookmark] = await this.#send<FeedReply>(["FG.FEED", prefix, "next"]);
    return bookmark.toString();
  }

  /** Returns the newest record's payload, or null. */
  async last(name: string): Promise<Buffer | null> {
    checkName(name);
    return (await this.#send<Entry | null>(["FG.GET", name]))?.[2] ?? null;
  }

  /** Returns who holds a lock or leads an election, or null. */
  async holder(name: string): Promise<Holder | null> {
    checkName(name);
    const fields = await this.#send<Fields | null>(["FG.HOLDER", name]);
    return fields && holderOf(fields);
  }

  /** Returns the holders of all locks whose names have a prefix, in the byte order of the names. */
  async leases(prefix = ""): Promise<Map<string, Holder>> {
    checkName(prefix);
    const words: Words = ["FG.LEASES", ...(prefix ? [prefix] : []), "COUNT", PAGE_COUNT];
    return new Map((await readPages(words, (next) => this.#send(next))).map(leaseOf));
  }

  /** Returns who waits for a lock, first to last. A semaphore's waiters hold or await `name/queue`. */
  async waiters(name: string): Promise<Waiter[]> {
    checkName(name);
    return (await readPages(["FG.WAITERS", name], (words) => this.#send(words))).map(waiterOf);
  }

  /**
   * Ends the waits and the reads, releases the locks, and disconnects. It takes at most 6 s. A running job sees its lock
   * as lost, but keeps other holders out until it returns, for up to one TTL.
   */
  close(): Promise<void> {
    this.#closing.abort(new Error("The gate is closed"));
    return (this.#closed ??= this.#locks.close());
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** @internal */
  async ping(): Promise<void> {
    await this.#send(["PING"]);
  }

  #lockForJob(name: string, job: unknown, allowed: string[], options: LockOptions = {}): Promise<HeldLock> {
    checkName(name);
    checkType("The job", job, "function");
    checkOptions(options, ...allowed);
    return this.#locks.acquire(name, options, this.#orClosing(options.signal), true);
  }

  #lockAll(names: Iterable<string>, isForJob: boolean, options: LockSetOptions = {}): Promise<LockSet> {
    checkOptions(options, ...COMMON_OPTIONS);
    return LockSet.acquire(this.#locks, names, options, this.#orClosing(options.signal), isForJob);
  }

  async *#records(name: string, options: ReadOptions, isFollowing: boolean): AsyncGenerator<LogRecord, void> {
    checkName(name);
    checkOptions(options, "from", "signal");
    let from: string | number | Buffer = options.from ?? "start";
    if (typeof from !== "string") {
      checkOffset("from, unless it is a bookmark,", from);
    } else if (from.toLowerCase() === "next") {
      throw new TypeError('Reading begins only with the first iteration, so pass gate.bookmark(name) and not "next"');
    }
    const cancellation = this.#orClosing(options.signal);
    for (let end = Infinity, isCaughtUp = false; ;) {
      const words: Words = ["FG.READ", name, "BOOKMARK", from, "COUNT", PAGE_COUNT];
      const [after, nextOffset, entries]: Page = await (isFollowing
        ? this.#followedPage<Page>(words, isCaughtUp, cancellation)
        : new Exchange(this.#pool, { cancellation }).send<Page>(words));
      for (const [offset, token, payload, bookmark, isLast] of entries) {
        const place = { bookmark: bookmark.toString(), isLastOfBatch: isLast === 1 };
        yield { offset, token: BigInt(token.toString()), payload, ...place };
      }
      from = after;
      end = isFollowing ? nextOffset : Math.min(end, nextOffset);
      isCaughtUp = (entries.at(-1)?.[0] ?? end) + 1 >= end;
      if (isCaughtUp && !isFollowing) {
        return;
      }
    }
  }

  /** Only a follower that has caught up blocks. The others go through the window, which bounds the pages in flight. */
  async #followedPage<Reply>(words: Words, isCaughtUp: boolean, cancellation: Cancellation): Promise<Reply> {
    const options = { cancellation, deadline: Infinity };
    if (isCaughtUp) {
      try {
        return await new Exchange(this.#pool, options).send(words, this.#pool.nextBlockMs("FG.READ"));
      } catch (error) {
        if (!hasVerdict(error, "OVERLOADED")) {
          throw error;
        }
      }
      await cancellation.race(sleep(OVERLOAD_PAUSE_MS, undefined, { ref: false }));
    }
    return new Exchange(this.#pool, { ...options, outlastsOverload: true }).send(words);
  }

  #send<Reply>(words: Words): Promise<Reply> {
    return new Exchange(this.#pool, { cancellation: this.#orClosing() }).send(words);
  }

  #orClosing(signal?: AbortSignal): Cancellation {
    return new Cancellation(signal, this.#closing.signal);
  }
}

/** Returns a gate once a proxy has responded. */
export async function connect(url?: string): Promise<Gate> {
  const gate = new Gate(url);
  try {
    await gate.ping();
  } catch (error) {
    await gate.close();
    throw error;
  }
  return gate;
}
