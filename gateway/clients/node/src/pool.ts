import { isIP } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import { errorOf, type FencegateError, InDoubtError, LoginRefusedError, UnreachableError } from "./errors.js";
import type { Host, Settings } from "./url.js";

export type Words = [command: string, ...arguments: (string | number | Buffer)[]];

interface Connection {
  redis: Redis;
  moves: number;
  isReady: boolean;
  secret?: string;
  cause?: Error;
}

const IDLE_MAX = 32;

/** Connections to the proxies. Each carries one command at a time, so a wait delays no other. */
export class Pool {
  readonly #settings: Settings;
  #idle: Connection[] = [];
  #isClosed = false;

  /** It selects the proxy. */
  #moves = 0;

  #probing?: Promise<boolean>;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /**
   * Sends a command once. It fails with `InDoubtError` if it was sent and has no reply. The extension is added to the
   * timeout if the proxy responds on another connection.
   */
  async call(words: Words, timeoutMs: number, extensionMs: number, signal?: AbortSignal): Promise<unknown> {
    signal?.throwIfAborted();
    if (this.#isClosed) {
      throw new Error("The gate is closed");
    }
    const connection = this.#take();
    let fail: (failure: Error) => void;
    const giveUp = (): void => {
      fail(new Error("timeout"));
    };
    const unlessGivenUp = <T>(step: Promise<T>): Promise<T> =>
      new Promise((resolve, reject) => {
        fail = reject;
        step.then(resolve, reject);
      });
    // After a blocked event loop, a reply that has arrived is read before the immediate runs.
    const stopTimer = this.#startTimer(connection, timeoutMs, extensionMs, () => setImmediate(giveUp));
    signal?.addEventListener("abort", giveUp);
    let isReusable = false;
    try {
      if (!connection.isReady) {
        await unlessGivenUp(this.#connect(connection));
        connection.isReady = true;
        signal?.throwIfAborted();
      }
      const reply = await unlessGivenUp(connection.redis.callBuffer(...words));
      isReusable = true;
      return reply;
    } catch (failure) {
      signal?.throwIfAborted();
      const error = this.#errorOf(connection, failure as Error);
      isReusable = connection.isReady && isErrorReply(failure) && !(error instanceof LoginRefusedError);
      throw error;
    } finally {
      stopTimer();
      signal?.removeEventListener("abort", giveUp);
      this.#giveBack(connection, isReusable);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#dropIdle();
  }

  /** Returns the function that stops it. */
  #startTimer(connection: Connection, timeoutMs: number, extensionMs: number, onTimeout: () => void): () => void {
    const probeMs = Math.max(extensionMs, 0) / 4;
    let isResponsive = false;
    const onLate = (): void => {
      if (probeMs > 0 && connection.isReady && connection.moves === this.#moves) {
        // The commands that are late together share one probe.
        this.#probing ??= this.#probe(probeMs).finally(() => (this.#probing = undefined));
        void this.#probing.then((hasResponded) => (isResponsive = hasResponded));
      }
      timer = setTimeout(() => (timer = setTimeout(onTimeout, isResponsive ? extensionMs : 0)), probeMs);
    };
    let timer = setTimeout(onLate, timeoutMs - probeMs);
    return () => {
      clearTimeout(timer);
    };
  }

  /** Returns whether the proxy responds on a new connection, if only with a refusal. */
  async #probe(timeoutMs: number): Promise<boolean> {
    const { redis } = this.#create();
    const response = redis.connect().then(() => redis.ping());
    try {
      return await Promise.race([response.then(() => true, isErrorReply), sleep(timeoutMs, false, { ref: false })]);
    } finally {
      redis.disconnect();
    }
  }

  #take(): Connection {
    const idle = this.#idle.pop();
    if (idle?.redis.status === "ready") {
      idle.redis.stream.ref();
      return idle;
    }
    if (idle) {
      // A stopping proxy closes its connections one by one, and still accepts new ones.
      this.#moves++;
      this.#dropIdle();
    }
    return this.#create();
  }

  #create(): Connection {
    const { host, port } = this.#host(this.#moves);
    const tls = this.#settings.tls;
    // This package logs in and repeats commands itself.
    const redis = new Redis({
      host,
      port,
      tls: tls && { ...tls, servername: isIP(host) ? undefined : host },
      protocol: 2,
      lazyConnect: true,
      enableOfflineQueue: false,
      enableReadyCheck: false,
      disableClientInfo: true,
      retryStrategy: () => null,
      disconnectTimeout: 0,
    });
    const connection: Connection = { redis, moves: this.#moves, isReady: false };
    redis.on("error", (cause: Error) => (connection.cause = cause));
    return connection;
  }

  async #connect(connection: Connection): Promise<void> {
    await connection.redis.connect();
    const login = this.#settings.login;
    if (login) {
      connection.secret = login.nextSecret();
      await connection.redis.auth(login.name, connection.secret);
      login.onAccepted(connection.secret);
    }
  }

  #giveBack(connection: Connection, isReusable: boolean): void {
    if (isReusable && connection.moves === this.#moves && this.#idle.length < IDLE_MAX && !this.#isClosed) {
      // An idle gate does not keep the process alive, but the timer of a held lock does.
      connection.redis.stream.unref();
      this.#idle.push(connection);
    } else {
      connection.redis.disconnect();
    }
  }

  /** Translates a failure, and moves to the next proxy if this one may be the cause. */
  #errorOf(connection: Connection, failure: Error): FencegateError {
    const { host, port } = this.#host(connection.moves);
    const detail = `No reply from the proxy: host=${host} port=${port} cause=${String(connection.cause ?? failure)}`;
    const silence = connection.isReady
      ? new InDoubtError("IN_DOUBT", detail)
      : new UnreachableError("UNREACHABLE", detail);
    let error = isErrorReply(failure) ? errorOf(failure.message) : silence;
    const login = this.#settings.login;
    if (error instanceof LoginRefusedError && login?.onRefused(connection.secret)) {
      const refusal = `The login is no longer accepted: name=${login.name} cause=${error.message}`;
      error = new UnreachableError("UNREACHABLE", refusal);
    }
    const isOfProxy = ["IN_DOUBT", "UNREACHABLE", "RECOVERING", "TOO_MANY_CONNECTIONS"].includes(error.verdict);
    if (isOfProxy && connection.moves === this.#moves) {
      this.#moves++;
      this.#dropIdle();
    }
    return error;
  }

  #host(moves: number): Host {
    return this.#settings.hosts[moves % this.#settings.hosts.length] as Host;
  }

  #dropIdle(): void {
    for (const { redis } of this.#idle.splice(0)) {
      redis.disconnect();
    }
  }
}

function isErrorReply(failure: unknown): boolean {
  return failure instanceof Error && failure.name === "ReplyError";
}
