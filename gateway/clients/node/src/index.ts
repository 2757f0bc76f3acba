export {
  FencegateError,
  HistoryChangedError,
  HistoryTrimmedError,
  InDoubtError,
  InvalidRequestError,
  LimitReachedError,
  LockLostError,
  LockTakenError,
  LoginRefusedError,
  NotAllowedError,
  OffsetMismatchError,
  PermitsMismatchError,
  UnreachableError,
} from "./errors.js";
export type { FeedOptions, FeedPage, FeedRecord } from "./feed.js";
export { connect, Gate, type LockSetOptions, type LogRecord, type ReadOptions } from "./gate.js";
export type { HeldLock, Payload, Permit } from "./held.js";
export type { Holder, Waiter } from "./inspection.js";
export type { LockSet } from "./lock-set.js";
export type { LockOptions } from "./locks.js";
export type { Semaphore, WaitOptions } from "./semaphore.js";
