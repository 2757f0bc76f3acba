"""The state of one acquired lock, and its commands to the sequencer."""

import logging
import math
import os
from collections.abc import Callable
from contextlib import suppress
from time import monotonic
from typing import Any

from ._batches import Batch, Sends
from ._errors import FencegateError, LockLost
from ._exchange import Exchange
from ._native import log
from ._pool import Pool
from ._request import LockRequest
from ._tasks import Event, Limiter, Operation


class Lease:
    """Runs on the reactor, except that any thread may call `loss`, `add_listener` and the checks."""

    def __init__(self, pool: Pool, request: LockRequest, reply: Any, sent_at: float) -> None:
        self.pool = pool
        self.request = request
        self.name = request.name
        self.ttl = request.ttl
        self.ticket: bytes = reply[0]
        self.token = int(reply[1])
        self.next_offset: int = reply[2]
        self.deadline = sent_at + self.ttl
        self.renew_at = sent_at + self.ttl / 3
        self.minimum_end = monotonic() + request.minimum_hold
        self.writing = Limiter(1)
        self.open_batch: Batch | None = None  # That of the newest write in the queue, if others may join it.
        self.sends = Sends()
        self.has_deleted = False
        self.may_have_delayed_write = False
        self.unsettled_writes = 0  # Those that are pending, have failed or were repeated.
        self.is_release_awaited = True
        self.closed = Event()
        self.is_loss_seen = request.is_leader
        self.has_job = request.is_leader  # A job or a `with` block is running, and will release it.
        self.is_owned: Callable[[], object] = lambda: True
        self.ends_with_owner = False
        self.claim: Lease | None = None  # That of a semaphore's slot, which ends with it.
        self._pid = os.getpid()
        self._loss: tuple[str, str] | None = None
        self._listeners: list[Callable[[LockLost], object]] = [_log_loss]
        self._renewal_failure = "none; the process may have been paused, or one call may have held the GIL"

    @property
    def is_inherited(self) -> bool:
        return self._pid != os.getpid()

    def loss(self) -> LockLost | None:
        """Returns why the lock was lost, or None."""
        if self.is_inherited:
            return self._error("LEASE_LOST", "it belongs to the parent of this forked process")
        if self._loss is None and self.pool.failure and not self.closed.is_set:
            self._loss = ("IN_DOUBT" if self.writing.holders else "LEASE_LOST", self.pool.failure)
        if self._loss is None and monotonic() >= self.deadline and not self.closed.is_set:
            unconfirmed = f"no renewal was confirmed in time (last failure: {self._renewal_failure})"
            self._loss = ("LEASE_LOST", unconfirmed if self.request.renew else "its TTL has passed")
        return self._error(*self._loss) if self._loss else None

    def _error(self, verdict: str, reason: str) -> LockLost:
        return LockLost(verdict, f"The lock is lost: resource={self.name} token={self.token} reason={reason}")

    def check_open(self) -> None:
        if self.closed.is_set and not self._loss:
            raise RuntimeError(f"The lock is released, so acquire it again: resource={self.name}")

    def check_held(self) -> None:
        if loss := self.loss():
            self.is_loss_seen = True
            raise loss
        self.check_open()

    def lose(self, verdict: str, reason: str) -> None:
        if not (self._loss or self.closed.is_set):
            self._loss = (verdict, reason)
        self.report_loss()

    def add_listener(self, listener: Callable[[LockLost], object]) -> None:
        """The listener must not block. `report_loss` calls it, and repeats the call after a `MemoryError`."""
        self._listeners.append(listener)

    def report_loss(self) -> None:
        while self._listeners and (loss := self.loss()):
            with suppress(RuntimeError, ValueError):  # Its event loop is closed, or its hub destroyed.
                self._listeners[0](loss)
            del self._listeners[0]

    def renew(self, deadline: float) -> Operation[None]:
        exchange = Exchange(self.pool, deadline, min(self.pool.timeout, self.ttl) / 3)
        try:
            yield from self._send_renewal(exchange, self.ttl)
        except Exception as error:
            self._renewal_failure = str(error)
            self.renew_at = monotonic() + self.ttl / 10
            raise
        self.renew_at = exchange.sent_at + self.ttl / 3

    def extend(self, ttl: float) -> Operation[None]:
        self.check_held()
        try:
            yield from self._send_renewal(Exchange(self.pool), ttl)
        except LockLost as loss:
            self.lose(loss.verdict, loss.message)
        except FencegateError:
            if not self.loss():
                raise
        self.check_held()

    def _send_renewal(self, exchange: Exchange, ttl: float) -> Operation[None]:
        option = () if ttl == self.request.first_ttl else ("TTL", round(ttl * 1000))
        remaining_ms, self.ticket = yield from exchange.send("FG.RENEW", self.ticket, *option)
        self.deadline = max(self.deadline, exchange.sent_at + min(ttl, remaining_ms / 1000))

    def release(self) -> Operation[None]:
        """The sequencer keeps the rest of the minimum hold time."""
        limit = min(self.pool.timeout, max(self.ttl, self.deadline - monotonic(), 1))
        exchange = Exchange(self.pool, monotonic() + limit, limit / 3)
        exchange.is_deadline_fixed = False
        try:
            yield from self._send_release(exchange)
        except LockLost as loss:
            if self.is_release_awaited and not (exchange.was_repeated or self._loss):
                self._loss = (loss.verdict, loss.message)
                self._listeners.clear()

    def _send_release(self, exchange: Exchange) -> Operation[None]:
        """A settled release lets the next holder skip the open, so nothing may be written under the ticket after it."""
        rest_ms = math.ceil((self.minimum_end - monotonic()) * 1000)
        # The proxy may not know of a deletion, and would tell the next holder that a record keeps the fence.
        if rest_ms <= 0 and not (self.unsettled_writes or self.has_deleted or self._loss):
            self.pool.settled_token = max(self.pool.settled_token, self.token)
            try:
                yield from exchange.send("FG.RELEASE", self.ticket, "SETTLED")
            except FencegateError as error:
                if error.verdict != "MALFORMED":  # A proxy of 0.5.0 does not know the option.
                    raise
            else:
                return
        yield from exchange.send("FG.RELEASE", self.ticket, *(("AFTER", rest_ms) if rest_ms > 0 else ()))


def _log_loss(loss: LockLost) -> None:
    log(logging.WARNING, "%s", loss)
