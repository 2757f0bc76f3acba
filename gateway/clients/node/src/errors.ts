/** A failed call. Each subclass stands for one way to react. */
export class FencegateError extends Error {
  /**
   * @param verdict the proxy's result code, such as `STALE_TOKEN`
   * @param detail the cause and its remedy
   */
  constructor(
    readonly verdict: string,
    readonly detail: string,
  ) {
    super(`${verdict} ${detail}`);
    this.name = new.target.name;
  }
}

/** The lock is no longer held. A write that fails with this was not stored. */
export class LockLostError extends FencegateError {}

/** Other clients held the lock, or all permits, for the whole wait. */
export class LockTakenError extends FencegateError {}

/** The write may have been stored, and the lock is lost. Acquire it again, and read. */
export class InDoubtError extends FencegateError {}

/** No proxy or server responded in time, or the sequencer is in a grant delay. A write that fails with this was not stored. */
export class UnreachableError extends FencegateError {}

/** A gate that has never connected does not trust a proxy's certificate, so a repeat would not help. */
export class UntrustedProxyError extends UnreachableError {
  override name = "UnreachableError";
}

/** The next offset is not the one that a write requires, or is below the start of a read. */
export class OffsetMismatchError extends FencegateError {}

/** The resource was deleted, or has lost records, since the bookmark was taken. */
export class HistoryChangedError extends FencegateError {}

/** A record that the read needs has been removed. */
export class HistoryTrimmedError extends FencegateError {}

/** The semaphore has another number of permits than the caller has given. */
export class PermitsMismatchError extends FencegateError {}

/** The login is missing or wrong. */
export class LoginRefusedError extends FencegateError {}

/** The principal lacks a right on the name. */
export class NotAllowedError extends FencegateError {}

/** A limit of the proxy or the servers is reached. The call may succeed later. */
export class LimitReachedError extends FencegateError {}

/** A name, time, payload or bookmark is not valid. */
export class InvalidRequestError extends FencegateError {}

const CLASSES: [typeof FencegateError, RegExp][] = [
  [LockLostError, /^(STALE_TOKEN|LEASE_LOST|ACKNOWLEDGED_WRITES_LOST|GATEWAY_WENT_BACK)$/],
  [InDoubtError, /^IN_DOUBT$/],
  [UnreachableError, /^(UNREACHABLE|RECOVERING|GRANTS_WITHHELD)$/],
  [OffsetMismatchError, /^OFFSET_MISMATCH$/],
  [HistoryChangedError, /^HISTORY_CHANGED$/],
  [HistoryTrimmedError, /^TRIMMED$/],
  [LoginRefusedError, /^(NOAUTH|LOGIN_REQUIRED|WRONG_CREDENTIALS)$/],
  [NotAllowedError, /^NOT_ALLOWED$/],
  [LimitReachedError, /^(OVERLOADED|SESSION_LIMIT|STORAGE_FULL|TABLE_FULL|TOO_MANY_\w+)$/],
  [InvalidRequestError, /^(BAD_NAME|MALFORMED|TOO_LARGE|TTL_OUT_OF_RANGE|WAIT_OUT_OF_RANGE)$/],
];

export function hasVerdict(error: unknown, ...verdicts: string[]): boolean {
  return error instanceof FencegateError && verdicts.includes(error.verdict);
}

export function errorOf(reply: string): FencegateError {
  const [verdict = ""] = reply.split(" ", 1);
  const detail = reply.slice(verdict.length + 1);
  if (verdict === "ERR") {
    return new FencegateError(verdict, `${detail}. Check that this is a Fencegate proxy of version 0.5.0 or later.`);
  }
  if (verdict === "NOAUTH") {
    return new LoginRefusedError(verdict, "The proxy requires a login. Add credentials=FILE to the URL.");
  }
  const kind = CLASSES.find(([, verdicts]) => verdicts.test(verdict))?.[0] ?? FencegateError;
  return new kind(verdict, detail);
}
