"""The state and the operations of one acquired lock."""

import os
import threading
from collections.abc import Callable, Sequence
from time import monotonic
from typing import Any, TypeAlias

from ._errors import FencegateError, InDoubt, LockLost, OffsetMismatch
from ._exchange import Exchange, Operation, log

Payload: TypeAlias = bytes | bytearray | memoryview | str


class Lease:
    """Thread-safe, except that the caller runs one append at a time."""

    def __init__(self, name: str, ttl: float, timeout: float, reply: Any, sent_at: float) -> None:
        self.name = name
        self.token = int(reply[1])
        self.next_offset: int = reply[2]
        self.ttl = ttl
        self.deadline = sent_at + ttl
        self.renew_at = sent_at + ttl / 3
        self.is_closed = False
        self.is_loss_seen = False
        self.is_owned: Callable[[], object] = lambda: True
        self._timeout = timeout
        self._ticket: bytes = reply[0]
        self._pid = os.getpid()
        self._mutex = threading.Lock()
        self._loss: tuple[str, str] | None = None
        self._listeners: list[Callable[[LockLost], object]] = []
        self._renewal_failure = "none"

    @property
    def is_inherited(self) -> bool:
        return self._pid != os.getpid()

    def loss(self) -> LockLost | None:
        """Returns why the lock was lost, or None."""
        if self.is_inherited:
            return self._error("LEASE_LOST", "it belongs to the parent of this forked process")
        if self._loss is None and monotonic() >= self.deadline:
            self.lose("LEASE_LOST", f"no renewal was confirmed in time (last failure: {self._renewal_failure})")
        return self._error(*self._loss) if self._loss else None

    def _error(self, verdict: str, reason: str) -> LockLost:
        return LockLost(verdict, f"The lock is lost: resource={self.name} token={self.token} reason={reason}")

    def lose(self, verdict: str, reason: str) -> None:
        with self._mutex:
            if self._loss or self.is_closed:
                return
            self._loss = (verdict, reason)
            listeners, self._listeners = self._listeners, []
        log.warning("%s", self._error(verdict, reason))
        for listener in listeners:
            listener(self._error(verdict, reason))

    def on_lost(self, listener: Callable[[LockLost], object]) -> None:
        """The listener must not block."""
        with self._mutex:
            if self._loss is None:
                self._listeners.append(listener)
                return
        listener(self._error(*self._loss))

    def close(self) -> bool:
        """Ends the use of the lock. Returns whether this caller has to release it."""
        if self.is_inherited:
            return False
        with self._mutex:
            was_closed, self.is_closed = self.is_closed, True
        return not was_closed

    def check_open(self) -> None:
        if self.is_closed:
            raise RuntimeError(f"The lock is released, so acquire it again: resource={self.name}")

    def append(self, payloads: Sequence[Payload], if_next: int | None) -> Operation[int]:
        if loss := self.loss():
            self.is_loss_seen = True
            raise loss
        self.check_open()
        if not all(isinstance(payload, Payload) for payload in payloads):
            raise TypeError("A payload must be bytes or str. For a batch, call write(a, b) or write(*payloads).")
        data = [payload.encode() if isinstance(payload, str) else bytes(payload) for payload in payloads]
        offset = self.next_offset
        # The proxy would take an earlier offset for a repeat, and accept it if the payload were the same.
        if if_next is not None and if_next != offset:
            raise OffsetMismatch("OFFSET_MISMATCH", f"resource={self.name} ifNext={if_next} nextOffset={offset}")
        exchange = Exchange.within(self._timeout)
        try:
            yield from self._send_append(exchange, offset, data)
        except FencegateError as error:
            raise self._failure_of_append(error, exchange.in_doubt) from None
        except BaseException:
            self.lose("IN_DOUBT", "a write was interrupted, and may have been stored")
            raise
        self.next_offset = offset + len(data)
        return offset

    def _send_append(self, exchange: Exchange, offset: int, data: list[bytes]) -> Operation[None]:
        """Giving up a write in doubt loses the lock, so it is repeated while the lock is held, for up to one TTL."""
        end = monotonic() + self.ttl
        while True:
            try:
                yield from exchange.send("FG.APPEND", self._ticket, offset, *data)
                return
            except FencegateError as error:
                is_unresolved = exchange.in_doubt and error.verdict == "UNREACHABLE"
                if not is_unresolved or self.loss() or self.is_closed or monotonic() >= end:
                    raise
            exchange.deadline = min(monotonic() + self._timeout, self.deadline, end)

    def _failure_of_append(self, error: FencegateError, in_doubt: bool) -> FencegateError:
        # Even STALE_TOKEN proves nothing then, because a successor may have read the record and deleted it.
        if in_doubt:
            error = InDoubt("IN_DOUBT", f"The write may have been stored: resource={self.name}. {error.message}")
        elif isinstance(error, OffsetMismatch):
            error = LockLost(error.verdict, error.message)
        if isinstance(error, InDoubt | LockLost):
            self.is_loss_seen = True
            self.lose(error.verdict, error.message)
        return error

    def renew(self, deadline: float) -> Operation[None]:
        exchange = Exchange(deadline, min(self._timeout, self.ttl) / 3)
        try:
            remaining_ms, self._ticket = yield from exchange.send("FG.RENEW", self._ticket)
        except FencegateError as error:
            self._renewal_failure = str(error)
            self.renew_at = monotonic() + self.ttl / 10
            raise
        self.deadline = exchange.sent_at + min(self.ttl, remaining_ms / 1000)
        self.renew_at = exchange.sent_at + self.ttl / 3

    def release(self, on_ended: Callable[[], None]) -> Operation[LockLost | None]:
        """Returns the proxy's refusal if the lease had already ended."""
        exchange = Exchange.within(min(self._timeout, max(self.ttl, 1)))
        try:
            yield from exchange.send("FG.RELEASE", self._ticket)
        except LockLost as loss:
            on_ended()
            return None if exchange.was_repeated else loss
        except FencegateError as error:
            log.warning("A lock was not released, and is left to expire: resource=%s cause=%s", self.name, error)
            return None
        on_ended()
        return None


class LockView:
    """What both kinds of held lock show."""

    def __init__(self, lease: Lease) -> None:
        self._lease = lease

    @property
    def name(self) -> str:
        return self._lease.name

    @property
    def token(self) -> int:
        """The fencing token, which is higher than that of every earlier holder."""
        return self._lease.token

    @property
    def next_offset(self) -> int:
        """The offset that the next record gets."""
        return self._lease.next_offset

    @property
    def is_held(self) -> bool:
        """False once the lock is released or lost."""
        if self._lease.loss():
            self._lease.is_loss_seen = True
            return False
        return not self._lease.is_closed

    def __repr__(self) -> str:
        return f"HeldLock(name={self.name!r}, token={self.token})"
