"""The errors, one class for each way to react."""


class FencegateError(Exception):
    """A failed call. `verdict` is the proxy's result code, such as `STALE_TOKEN`."""

    def __init__(self, verdict: str, message: str) -> None:
        super().__init__(verdict, message)
        self.verdict = verdict
        self.message = message

    def __str__(self) -> str:
        return f"{self.verdict} {self.message}"


class LockLost(FencegateError):
    """The lock is no longer held. A write that raises this was not stored."""


class LockTaken(FencegateError):
    """Other clients held the lock, or all permits, for the whole wait."""


class InDoubt(FencegateError):
    """The write may have been stored, and the lock is lost. Acquire it again, and read."""


class Unreachable(FencegateError):
    """No proxy or server responded in time, or grants are withheld. A write that raises this was not stored."""


class OffsetMismatch(FencegateError):
    """The next offset is not the one that a write requires, or is below the start of a read."""


class HistoryChanged(FencegateError):
    """The resource was deleted, or has lost records, since the bookmark was taken."""


class HistoryTrimmed(FencegateError):
    """A record that the read needs has been removed."""


class PermitsMismatch(FencegateError):
    """The semaphore has another number of permits than the caller has given."""


class LoginRefused(FencegateError):
    """The login is missing or wrong."""


class NotAllowed(FencegateError):
    """The principal lacks a right on the name."""


class LimitReached(FencegateError):
    """A limit of the proxy or the servers is reached. The call may succeed later."""


class InvalidRequest(FencegateError):
    """A name, time, payload or bookmark is not valid."""


class GateClosed(RuntimeError):
    """Applications know it only as a `RuntimeError`."""

    def __init__(self, message: str = "The gate is closed") -> None:
        super().__init__(message)


_CLASSES: dict[type[FencegateError], str] = {
    LockLost: "STALE_TOKEN LEASE_LOST ACKNOWLEDGED_WRITES_LOST GATEWAY_WENT_BACK",
    InDoubt: "IN_DOUBT",
    Unreachable: "UNREACHABLE RECOVERING GRANTS_WITHHELD",
    OffsetMismatch: "OFFSET_MISMATCH",
    HistoryChanged: "HISTORY_CHANGED",
    HistoryTrimmed: "TRIMMED",
    LoginRefused: "NOAUTH LOGIN_REQUIRED WRONG_CREDENTIALS",
    NotAllowed: "NOT_ALLOWED",
    LimitReached: "OVERLOADED SESSION_LIMIT STORAGE_FULL TABLE_FULL",
    InvalidRequest: "BAD_NAME MALFORMED TOO_LARGE TTL_OUT_OF_RANGE WAIT_OUT_OF_RANGE",
}
_BY_VERDICT = {verdict: kind for kind, verdicts in _CLASSES.items() for verdict in verdicts.split()}


def error_of(reply: str) -> FencegateError:
    verdict, _, message = reply.partition(" ")
    if verdict == "ERR":
        return FencegateError("ERR", f"{message}. Check that this is a Fencegate proxy of version 0.5.0 or later.")
    kind = LimitReached if verdict.startswith("TOO_MANY_") else _BY_VERDICT.get(verdict, FencegateError)
    return kind(verdict, message)
