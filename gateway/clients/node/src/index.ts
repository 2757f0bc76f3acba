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
  UnreachableError,
} from "./errors.js";
export { connect, Gate, type Holder, type LogRecord, type ReadOptions } from "./gate.js";
export type { HeldLock, Payload } from "./held.js";
export type { LockOptions } from "./locks.js";
