import { connect as connectTcp, type Socket } from "node:net";
import { hostname } from "node:os";
import { setImmediate } from "node:timers";
import { setTimeout as sleep } from "node:timers/promises";
import { connect as connectTls, type TLSSocket } from "node:tls";
import { FencegateError, InDoubtError, UnreachableError, UntrustedProxyError } from "./errors.js";
import { BLOCK_MS } from "./lanes.js";
import type { Login } from "./login.js";
import { sharedLookup } from "./lookup.js";
import { encode, ReplyParser, type Words } from "./resp.js";
import { now } from "./runtime.js";
import { type SilenceLimit, SilenceTimer } from "./silence.js";
import type { Tls } from "./tls.js";
import { type Host, LABEL_LENGTH_MAX } from "./url.js";

export interface Endpoint extends Host {
  login: Login | undefined;
  tls: Tls | undefined;
  heartbeatTimeoutMs: number;
  /** It replaces `host:pid`. */
  label?: string | undefined;
  /** It receives each reply to `FG.HOSTS`. */
  onHosts?: ((reply: unknown) => void) | undefined;
}

/** The longest round trip that the timers allow for. */
export const ROUND_TRIP_MAX_MS = 1000;

// The kernel hides how much of a request it has sent, so a request gets the time that a slow link needs.
const UPLOAD_BYTES_PER_MS = 64;
const UPLOAD_MAX_MS = 16_000;
const LARGE_REQUEST_BYTES = 8192;

const KEEP_ALIVE_MS = 30_000;
/** The proxy and middleboxes close idle connections, which is no failure. */
const IDLE_MS = 60_000;

/** One connection to a proxy. It logs in, and matches replies to requests. It does not keep the process alive. */
export class Connection {
  /** Whether the handshake has succeeded. */
  isReady = false;
  /** When the handshake or a long transfer last advanced. */
  progressAt = 0;
  /** During the handshake, the time of its longest step so far. The next step gets twice that on top. */
  stepMs = 0;
  readonly secret: string | undefined;

  readonly #endpoint: Endpoint;
  readonly #onClosed: (hasFailed: boolean) => void;
  readonly #socket: Socket;
  readonly #parser = new ReplyParser(this.#onReply.bind(this));
  /** The key is a request's number, or a symbol for a call that awaits the handshake. */
  readonly #waiting = new Map<number | symbol, (reply: unknown) => void>();
  readonly #blocked = new Set<number>();
  #requests = 0;
  #unansweredBytes = 0;
  #roundTripMs = ROUND_TRIP_MAX_MS;
  #receivedAt = now();
  #isConnected = false;
  #isLoggedIn = false;
  #isLabelling: boolean;
  #isDraining = false;
  #hasHeartbeat = false;
  #closeCause: string | undefined;

  constructor(endpoint: Endpoint, onClosed: (hasFailed: boolean) => void) {
    this.#endpoint = endpoint;
    this.#onClosed = onClosed;
    const { host, port, login, tls } = endpoint;
    this.secret = login?.nextSecret();
    this.#isLabelling = endpoint.onHosts !== undefined; // Otherwise it is a probe, which acquires nothing.
    // By default, Node gives up on each but the last address of a name after 250 ms.
    const options = { host, port, lookup: sharedLookup, autoSelectFamilyAttemptTimeout: ROUND_TRIP_MAX_MS };
    this.progressAt = now();
    this.#socket = tls ? connectTls({ ...options, ...tls.nextOptions(host) }) : connectTcp(options);
    this.#socket
      .unref()
      .on("lookup", () => (this.progressAt = now()))
      .on("connect", () => {
        this.#isConnected = true;
        this.#onHandshakeStep();
      })
      .on(tls ? "secureConnect" : "connect", this.#sendHandshake.bind(this))
      .on("data", this.#onData.bind(this))
      .on("error", this.#onError.bind(this))
      .on("end", () => {
        this.close("the proxy has closed the connection");
      });
  }

  get isClosed(): boolean {
    return this.#closeCause !== undefined;
  }

  /** Awaits the handshake. Each of its steps may take the timeout. */
  async ready(timeoutMs: number): Promise<void> {
    if (!this.isReady) {
      this.#checkOpen();
      await this.#awaitReply(Symbol(), { timeoutMs });
    }
  }

  /** Sends a command once. It fails with `InDoubtError` if it was sent and has no reply. */
  async send(words: Words, limit: SilenceLimit, isBlocking: boolean): Promise<unknown> {
    this.#checkOpen();
    const request = encode(words);
    const sentAt = now();
    const number = this.#requests++;
    this.#write(request);
    if (isBlocking) {
      this.#blocked.add(number);
      if (!this.#hasHeartbeat) {
        void this.#sendHeartbeats();
      }
    }
    // A blocking command stays unanswered long after it has arrived.
    const bytes = isBlocking ? 0 : request.length;
    this.#unansweredBytes += bytes;
    const linkMs = this.#roundTripMs + Math.min(this.#unansweredBytes / UPLOAD_BYTES_PER_MS, UPLOAD_MAX_MS);
    try {
      const reply = await this.#awaitReply(number, { ...limit, timeoutMs: limit.timeoutMs + linkMs });
      this.#roundTripMs = Math.min(this.#roundTripMs, now() - sentAt);
      if (bytes >= LARGE_REQUEST_BYTES) {
        this.progressAt = now();
      }
      return reply;
    } finally {
      this.#unansweredBytes -= bytes;
      this.#blocked.delete(number);
    }
  }

  /** Closes the connection once nobody awaits a reply. */
  drain(): void {
    this.#isDraining = true;
    if (this.#waiting.size === 0) {
      this.close("the gate has moved to another proxy");
    }
  }

  /** Fails the waiting calls, with the proxy's refusal if there is one. */
  close(cause: string, refusal?: FencegateError): void {
    if (this.isClosed) {
      return;
    }
    const wasIdle = this.#waiting.size === 0 && now() - this.#receivedAt > IDLE_MS;
    this.#closeCause = cause;
    this.#socket.destroy();
    for (const settle of this.#waiting.values()) {
      settle(refusal ?? this.#noReply(cause));
    }
    this.#onClosed(!wasIdle && !this.#isDraining);
  }

  #checkOpen(): void {
    if (this.#closeCause !== undefined) {
      throw new UnreachableError("UNREACHABLE", this.#noReply(this.#closeCause).detail);
    }
  }

  #write(request: Buffer): void {
    // Concurrent requests share a system call.
    if (this.#unansweredBytes > 0 && this.#socket.writableCorked === 0) {
      this.#socket.cork();
      setImmediate(() => {
        this.#socket.uncork();
      });
    }
    this.#socket.write(request);
  }

  #awaitReply(key: number | symbol, limit: SilenceLimit): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const timer = new SilenceTimer(this, limit, () => {
        settle(this.#noReply("timeout"));
        this.#endBlocksIfSilent();
      });
      const settle = (reply: unknown): void => {
        timer.stop();
        this.#waiting.delete(key);
        if (reply instanceof FencegateError) {
          reject(reply);
        } else {
          resolve(reply);
        }
        if (this.#isDraining) {
          this.drain();
        }
      };
      this.#waiting.set(key, settle);
    });
  }

  /** Detects a silent proxy while all commands have long blocks. A heartbeat's timeout ends those. */
  async #sendHeartbeats(): Promise<void> {
    this.#hasHeartbeat = true;
    while (this.#blocked.size > 0) {
      await sleep(BLOCK_MS, undefined, { ref: false });
      if (this.#blocked.size > 0 && now() - this.#receivedAt >= BLOCK_MS) {
        await this.send(["PING"], { timeoutMs: this.#endpoint.heartbeatTimeoutMs }, false).catch(() => undefined);
      }
    }
    this.#hasHeartbeat = false;
  }

  /** A command with a long block would otherwise stay with a dead proxy until its own timeout. */
  #endBlocksIfSilent(): void {
    if (now() - this.#receivedAt >= BLOCK_MS) {
      for (const number of this.#blocked) {
        this.#waiting.get(number)?.(this.#noReply("timeout"));
      }
    }
  }

  #onHandshakeStep(): void {
    this.stepMs = Math.min(Math.max(this.stepMs, now() - this.progressAt), ROUND_TRIP_MAX_MS);
    this.progressAt = now();
  }

  #sendHandshake(): void {
    this.#onHandshakeStep();
    const { login, tls } = this.#endpoint;
    if (tls) {
      tls.hasTrusted = true;
    }
    this.#socket.setNoDelay().setKeepAlive(true, KEEP_ALIVE_MS);
    try {
      const auth = login && this.secret !== undefined ? [encode(["AUTH", login.name, this.secret])] : [];
      const naming = this.#isLabelling ? [encode(["CLIENT", "SETNAME", this.#endpoint.label ?? label()])] : [];
      this.#socket.write(Buffer.concat([...auth, ...naming, encode(["FG.MULTIPLEX"])]));
    } catch (error) {
      // Allocating a buffer may fail, and an error in a listener would end the process.
      this.close((error as Error).message);
    }
  }

  #onError(error: Error & { errors?: Error[] }): void {
    if (!(this.#socket as Partial<TLSSocket>).authorizationError) {
      this.close(String(error.errors ?? error));
      return;
    }
    const { host, port, tls } = this.#endpoint;
    const detail =
      `The proxy's certificate is not accepted: host=${host} port=${port} cause=${error.message}. ` +
      "Check the URL parameter ca, and use a host that the certificate names.";
    const kind = tls?.hasTrusted ? UnreachableError : UntrustedProxyError;
    this.close(error.message, new kind("UNREACHABLE", detail));
  }

  #onData(chunk: Buffer): void {
    this.#receivedAt = now();
    try {
      this.#parser.push(chunk);
    } catch (error) {
      this.close((error as Error).message);
    }
    if (this.isReady && this.#parser.isInReply) {
      this.progressAt = now();
    }
  }

  #onReply(reply: unknown): void {
    if (this.isClosed) {
      return;
    }
    if (!this.isReady) {
      this.#onHandshakeReply(reply);
    } else if (Array.isArray(reply) && reply[0] === 0 && this.#endpoint.onHosts) {
      this.#endpoint.onHosts(reply[1]);
    } else if (Array.isArray(reply)) {
      this.#waiting.get(reply[0] as number)?.(reply[1]);
    } else {
      this.close(String(reply));
    }
  }

  #onHandshakeReply(reply: unknown): void {
    const isOfLogin = this.secret !== undefined && !this.#isLoggedIn;
    if (reply instanceof FencegateError) {
      this.close(reply.message, reply);
    } else if (isOfLogin) {
      this.#isLoggedIn = true;
      this.#endpoint.login?.onAccepted(this.secret);
    } else if (this.#isLabelling) {
      this.#isLabelling = false;
    } else {
      this.isReady = true;
      this.stepMs = 0;
      if (this.#endpoint.onHosts) {
        // Request 0 gets a reply at each change, so nobody awaits it.
        this.#requests++;
        this.#socket.write(encode(["FG.HOSTS"]));
      }
      this.#roundTripMs = Math.min(this.#roundTripMs, now() - this.progressAt);
      for (const settle of this.#waiting.values()) {
        settle(undefined);
      }
    }
  }

  #noReply(cause: string): FencegateError {
    const { host, port } = this.#endpoint;
    const detail = `No reply from the proxy${this.#schemeAdvice(cause)}: host=${host} port=${port} cause=${cause}`;
    return this.isReady ? new InDoubtError("IN_DOUBT", detail) : new UnreachableError("UNREACHABLE", detail);
  }

  /** Either side closes the connection if only the other uses TLS. */
  #schemeAdvice(cause: string): string {
    if (this.isReady || !this.#isConnected || cause === "timeout") {
      return "";
    }
    return this.#endpoint.tls
      ? " (one without TLS needs fencegate+tcp://, and one with proxy.tls.client.ca needs cert and key)"
      : " (one with TLS needs fencegate+tls://)";
  }
}

/** Returns `host:pid`. A long host name is truncated here, or the proxy would truncate the PID. */
function label(): Buffer {
  const suffix = Buffer.from(`:${process.pid}`);
  return Buffer.concat([Buffer.from(hostname()).subarray(0, LABEL_LENGTH_MAX - suffix.length), suffix]);
}
