import type { Cancellation } from "./cancellation.js";
import { Connection, type Endpoint } from "./connection.js";
import { hasVerdict, LoginRefusedError, UnreachableError } from "./errors.js";
import type { FormerConnection, RenewalCopy } from "./former.js";
import type { Channel, Lane } from "./lanes.js";
import type { Words } from "./resp.js";
import { now } from "./runtime.js";

/** One sending of a command. */
export interface Attempt {
  readonly words: Words;
  readonly lane: Lane;
  readonly isBlocking: boolean;
  readonly handshakeMs: number;
  readonly timeoutMs: number;
  readonly extensionMs: number;
  /** It prevents the sending. A command that is sent keeps its timer, so that a silent proxy is still noticed. */
  readonly cancellation: Cancellation;
  readonly copy: RenewalCopy | undefined;
  sentAt?: number;
  /** Whether it has failed in a way that another proxy may not. */
  isProxyAtFault?: boolean;
}

/** A gate's connections to one proxy, until that fails. */
export class Route {
  /** A route that has failed takes no new commands. */
  hasFailed = false;

  readonly #shared = new Map<Channel, Connection>();
  #probing: Promise<boolean> | undefined;

  /** @param open the open connections of all the gate's routes */
  constructor(
    private readonly endpoint: Endpoint,
    private readonly open: Set<Connection>,
    private readonly former: FormerConnection,
  ) {}

  get isConnected(): boolean {
    return !this.hasFailed && [...this.#shared.values()].some(({ isReady }) => isReady);
  }

  /** Gives up a route that has not connected, so that its commands are repeated on another. */
  abandon(): void {
    for (const connection of this.#shared.values()) {
      if (!connection.isReady) {
        connection.close("timeout");
      }
    }
    this.#fail();
  }

  send(attempt: Attempt): Promise<unknown> {
    const shared = this.#shared.get(attempt.lane.channel);
    return shared?.isReady && !shared.isClosed ? this.#sendOn(shared, attempt) : this.#connectAndSend(attempt);
  }

  async #connectAndSend(attempt: Attempt): Promise<unknown> {
    const connection = this.#sharedConnection(attempt.lane.channel);
    const ready = connection.ready(attempt.handshakeMs);
    const first = attempt.copy?.race(ready) ?? ready.then(() => undefined);
    const renewal = await this.#observe(first, connection, attempt);
    if (renewal) {
      attempt.sentAt = renewal.sentAt;
      return renewal.reply;
    }
    return this.#sendOn(connection, attempt);
  }

  #sendOn(connection: Connection, attempt: Attempt): Promise<unknown> {
    const { words, timeoutMs, extensionMs, isBlocking } = attempt;
    attempt.cancellation.throwIfAborted();
    attempt.sentAt = now();
    if (attempt.lane.channel === "leases" && !this.hasFailed) {
      this.former.drop();
    }
    // The commands that are late together share one probe.
    const probe = (): Promise<boolean> =>
      (this.#probing ??= this.#probe(connection, extensionMs).finally(() => (this.#probing = undefined)));
    const extension = extensionMs > 0 ? { ms: extensionMs, probe } : undefined;
    return this.#observe(connection.send(words, { timeoutMs, extension }, isBlocking), connection, attempt);
  }

  /** Returns whether the proxy responds. */
  async #probe(connection: Connection, timeoutMs: number): Promise<boolean> {
    if (this.hasFailed) {
      return false;
    }
    try {
      await connection.send(["PING"], { timeoutMs }, false);
      return true;
    } catch (error) {
      return !hasVerdict(error, "UNREACHABLE", "IN_DOUBT");
    }
  }

  /** Awaits a step of an attempt, and fails the route if this proxy may be the cause of its error. */
  async #observe<T>(step: Promise<T>, connection: Connection, attempt: Attempt): Promise<T> {
    try {
      return await step;
    } catch (error) {
      if (!connection.isReady || isFaultOfProxy(error)) {
        attempt.isProxyAtFault = true;
        this.#fail();
      }
      const { login } = this.endpoint;
      if (error instanceof LoginRefusedError && login?.onRefused(connection.secret)) {
        const refusal = `The login is no longer accepted: name=${login.name} cause=${error.message}`;
        throw new UnreachableError("UNREACHABLE", refusal);
      }
      throw error;
    }
  }

  #sharedConnection(channel: Channel): Connection {
    let connection = this.#shared.get(channel);
    if (!connection || connection.isClosed) {
      connection = this.#connect();
      this.#shared.set(channel, connection);
    }
    return connection;
  }

  #connect(): Connection {
    const connection = new Connection(this.endpoint, (hasFailed) => {
      this.open.delete(connection);
      // A stopping proxy closes its connections one by one, and still accepts new ones.
      if (hasFailed) {
        this.#fail();
      }
    });
    this.open.add(connection);
    return connection;
  }

  #fail(): void {
    const leases = this.#shared.get("leases");
    if (leases && !this.hasFailed && this.former.offer(leases)) {
      this.#shared.delete("leases");
    }
    this.hasFailed = true;
    for (const connection of this.#shared.values()) {
      connection.drain();
    }
  }
}

function isFaultOfProxy(error: unknown): boolean {
  return (
    error instanceof LoginRefusedError ||
    hasVerdict(error, "ERR", "IN_DOUBT", "UNREACHABLE", "RECOVERING", "TOO_MANY_CONNECTIONS")
  );
}
