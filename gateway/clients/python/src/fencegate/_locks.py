"""Acquires and releases the locks of one gate in one process."""

import itertools
import math
import os
import secrets
import threading
from collections.abc import Callable
from functools import partial
from time import monotonic
from typing import Any

from ._errors import FencegateError, LockLost, LockTaken, Unreachable
from ._exchange import BLOCK_MS, Exchange, Operation, Word, log
from ._keeper import Job, Keeper
from ._lease import Lease
from ._url import Settings

_WAIT_MAX = 86400
_GRACE = 1  # How long a timed acquire awaits the verdict after its time has passed.
_STARTS_AGAIN = frozenset({"LEASE_LOST", "STALE_TOKEN", "WAIT_CANCELLED", "REQUEST_TOO_OLD"})
_STARTS_MAX = 3


class _Ids:
    """Lends request IDs. The sequencer tracks a limited number, and gives one lease to all acquires of a name with one.

    So an ID is reused, but for the same name only after the end of that lease and of its commands is certain.
    """

    def __init__(self) -> None:
        self._prefix = secrets.token_hex(16)
        self._lent: dict[str, set[int]] = {}
        self._mutex = threading.Lock()

    def take(self, name: str) -> tuple[str, Callable[[], None]]:
        with self._mutex:
            lent = self._lent.setdefault(name, set())
            index = next(index for index in itertools.count() if index not in lent)
            lent.add(index)
            return f"{self._prefix}-{index}", partial(self._give_back, self._lent, name, index)

    def retire(self, request_id: str) -> None:
        """Changes all IDs. A delayed copy of an acquire is harmless only until later commands evict its response."""
        with self._mutex:
            if request_id.startswith(self._prefix):
                self._prefix, self._lent = secrets.token_hex(16), {}

    def _give_back(self, lent_by_name: dict[str, set[int]], name: str, index: int) -> None:
        with self._mutex:
            lent = lent_by_name.get(name, set())
            lent.discard(index)
            if not lent:
                lent_by_name.pop(name, None)


class Locks:
    """Thread-safe."""

    def __init__(self, settings: Settings) -> None:
        self._keeper = Keeper(settings)
        self._settings = settings
        self._ids = _Ids()
        self._serials = itertools.count()
        self._cancellations: dict[tuple[str, str], Job] = {}
        self._outage_until = 0.0

    def acquire(self, name: str, ttl: float | None, timeout: float | None) -> Operation[Lease]:
        ttl = self._settings.ttl if ttl is None else ttl
        if not (isinstance(name, str) and isinstance(ttl, int | float) and isinstance(timeout, int | float | None)):
            raise TypeError(f"The name must be str, and times numbers of seconds: {name=} {ttl=} {timeout=}")
        if not (0.05 <= ttl <= _WAIT_MAX and (timeout is None or timeout >= 0)):
            raise ValueError(f"ttl must be 0.05 to 86400 seconds, and timeout not negative: {ttl=} {timeout=}")
        end = math.inf if timeout is None else monotonic() + timeout
        exchange = Exchange(end + (self._settings.timeout if timeout == 0 else _GRACE), self._settings.timeout / 3)
        request_id, give_back = self._ids.take(name)
        key = (name, request_id)
        failures = 0
        try:
            while True:
                request = ("ID", request_id, "SERIAL", next(self._serials))
                self._cancellations[key] = partial(self._cancel, name, request, give_back)
                started_at = monotonic()
                wait = min(max(end - started_at, 0), _WAIT_MAX)
                try:
                    lease = yield from self._await_grant(exchange, name, ttl, wait, request)
                except FencegateError as error:
                    # Only failures in quick succession count, so that a standby outlasts any number of outages.
                    failures = failures + 1 if monotonic() - started_at < self._settings.timeout else 1
                    if error.verdict not in _STARTS_AGAIN or failures == _STARTS_MAX:
                        raise
                    continue
                if lease:
                    self._keeper.keep(lease, give_back)
                    self._cancellations.pop(key, None)
                    return lease
                if wait < _WAIT_MAX:
                    raise LockTaken("WAIT_TIMED_OUT" if timeout else "DENIED", f"The lock is taken: resource={name}")
        except BaseException as failure:
            cancellation = self._cancellations.pop(key, None)
            if isinstance(failure, LockTaken) and monotonic() < exchange.deadline and not failures:
                give_back()
            elif cancellation:
                self._keeper.start(cancellation)
            raise
        finally:
            if exchange.in_doubt:
                self._ids.retire(request_id)

    def _await_grant(
        self, exchange: Exchange, name: str, ttl: float, wait: float, request: tuple[Word, ...]
    ) -> Operation[Lease | None]:
        words = ("FG.ACQUIRE", name, round(ttl * 1000), "WAIT", math.ceil(wait * 1000), *request, "BLOCK", BLOCK_MS)
        reply: Any = 0
        while isinstance(reply, int):  # It is the position in the queue.
            if monotonic() >= exchange.deadline:
                return None
            reply = yield from exchange.send(*words, block_ms=BLOCK_MS if wait else 0)
        if reply is None:
            return None
        lease = Lease(name, ttl, self._settings.timeout, reply, exchange.sent_at)
        if monotonic() >= lease.renew_at:
            yield from lease.renew(exchange.deadline)
        return lease

    def _cancel(self, name: str, request: tuple[Word, ...], give_back: Callable[[], None]) -> Operation[None]:
        exchange = Exchange.within(self._settings.timeout)
        try:
            # In an outage each attempt would use up an ID. A lease that nobody cancels expires.
            if monotonic() >= self._outage_until:
                yield from exchange.send("FG.CANCEL", name, *request)
        except FencegateError as error:
            log.info("An acquire was not cancelled: resource=%s cause=%s", name, error)
            if isinstance(error, Unreachable):
                self._outage_until = monotonic() + self._settings.timeout
        # A delayed copy of the cancellation could release a later lease.
        if not exchange.was_repeated:
            give_back()

    def release(self, lease: Lease, is_failing: bool) -> Operation[None]:
        """Raises a loss that the holder has not seen, unless it is already failing."""
        loss = lease.loss()
        if not lease.close():
            return
        operation = self._keeper.forget(lease)
        if loss:
            self._keeper.start(operation)
        else:
            try:
                loss = yield from operation()
            except BaseException:
                self._keeper.start(operation)
                raise
        if loss and not (lease.is_loss_seen or is_failing):
            raise LockLost(loss.verdict, f"{loss.message} Writes that have returned are stored.")

    def close(self) -> None:
        """Cancels the waits and releases the leases. No further request may be sent."""
        for cancellation in list(self._cancellations.values()):
            self._keeper.start(cancellation)
        self._keeper.close()


class ProcessLocks:
    """Gives a forked process locks of its own: the parent's threads are gone, and its IDs would share its leases."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._by_pid: dict[int, Locks] = {}

    def get(self) -> Locks:
        return self._by_pid.get(os.getpid()) or self._by_pid.setdefault(os.getpid(), Locks(self._settings))
