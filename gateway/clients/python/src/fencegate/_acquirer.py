"""Gets leases, and cancels the acquires that end without one."""

import itertools
import logging
import math
import secrets
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from time import monotonic

from ._errors import FencegateError, LockLost, LockTaken, Unreachable
from ._exchange import POLL_MS, Exchange
from ._lease import Lease
from ._native import Job, log
from ._pool import BLOCK_MS, Pool
from ._request import GRACE, TIME_MAX, LockRequest
from ._resp import Word
from ._tasks import Limiter, Operation

_STARTS_AGAIN = frozenset({"LEASE_LOST", "STALE_TOKEN", "WAIT_CANCELLED", "REQUEST_TOO_OLD"})
_STARTS_MAX = 3
ACQUIRES_PER_NAME_MAX = 32  # Each takes an ID, so further ones wait here.
_BURST_MIN = 32  # With more acquires in progress, a new one goes through the window before it blocks.


class _Ids:
    """Lends request IDs. The sequencer tracks a limited number, and gives one lease to all acquires of a name with one.

    So an ID is reused, but for the same name only after the end of that lease and of its commands is certain.
    """

    def __init__(self) -> None:
        self._prefix = secrets.token_hex(16)
        self._lent: dict[str, set[int]] = {}

    def take(self, name: str) -> tuple[str, Job]:
        lent = self._lent.setdefault(name, set())
        index = next(index for index in itertools.count() if index not in lent)
        lent.add(index)
        return f"{self._prefix}-{index}", partial(self._give_back, self._lent, name, index)

    def retire(self, request_id: str) -> None:
        """Changes all IDs. A delayed copy of an acquire is harmless only until later commands evict its response."""
        if request_id.startswith(self._prefix):
            self._prefix, self._lent = secrets.token_hex(16), {}

    def _give_back(self, lent_by_name: dict[str, set[int]], name: str, index: int) -> None:
        lent = lent_by_name.get(name, set())
        lent.discard(index)
        if not lent:
            lent_by_name.pop(name, None)


class _NameQueue(Limiter):
    contended_at = -math.inf  # When a reply to one of its acquires last showed a holder.


class Acquirer:
    """Runs on the reactor."""

    def __init__(self, pool: Pool, clean_up: Callable[[Operation[None]], object]) -> None:
        self._pool = pool
        self._clean_up = clean_up
        self._ids = _Ids()
        self._serials = itertools.count()
        self._queues: dict[tuple[str, bool], _NameQueue] = {}
        self._running = 0
        self._outage_until = 0.0

    def acquire(self, request: LockRequest) -> Operation[tuple[Lease, Job]]:
        """Returns the lease, and the function to call once it has ended for certain."""
        is_try = request.timeout == 0
        end = math.inf if request.timeout is None else request.called_at + request.timeout
        exchange = Exchange(self._pool, request.try_deadline if is_try else end + GRACE, self._short_attempt(request))
        return self._acquire_in_turn(exchange, request, end, is_try)

    def _acquire_in_turn(
        self, exchange: Exchange, request: LockRequest, end: float, is_try: bool
    ) -> Operation[tuple[Lease, Job]]:
        lane = self._pool.lanes["FG.ACQUIRE"]
        key = (request.name, is_try)
        queue = self._queues.setdefault(key, _NameQueue(ACQUIRES_PER_NAME_MAX))
        is_admitted = False
        try:
            if is_try:
                yield from exchange.enter(queue, lane)
            elif not (yield from queue.acquire(lambda: end)):
                if self._is_contended(request):
                    raise _taken(request)
                # Only the sequencer can show that the lock is taken, and that this is no outage.
                return (yield from self._acquire_in_turn(exchange, request, end, is_try=True))
            is_admitted = True
            self._running += 1
            if is_try and request.timeout and self._is_contended(request):
                raise _taken(request)
            return (yield from self._acquire_with_id(exchange, request, end))
        finally:
            if is_admitted:
                self._running -= 1
                queue.release()
            if not queue.holders and self._queues.get(key) is queue:
                del self._queues[key]

    def _is_contended(self, request: LockRequest) -> bool:
        queue = self._queues.get((request.name, False))
        return queue is not None and monotonic() - queue.contended_at < BLOCK_MS / 1000 + GRACE

    def _short_attempt(self, request: LockRequest) -> float | None:
        """Splits a short wait among the proxies, so that a silent one does not use all of it."""
        pool = self._pool
        if request.timeout and request.timeout < pool.timeout and pool.proxy_count > 1:
            return min(max(request.timeout / pool.proxy_count, GRACE), pool.timeout / 3)
        return None

    def _acquire_with_id(self, exchange: Exchange, request: LockRequest, end: float) -> Operation[tuple[Lease, Job]]:
        request_id, give_back = self._ids.take(request.name)
        failures = 0
        is_refused = False
        token_floor = self._pool.settled_token
        try:
            while True:
                identity = ("ID", request_id, "SERIAL", next(self._serials))
                started_at = monotonic()
                wait = min(max(end - started_at, 0), TIME_MAX)
                try:
                    if lease := (yield from self._await_grant(exchange, request, wait, identity)):
                        if lease.token > token_floor:
                            return lease, give_back
                        # The sequencer may have lost its settled release, and a successor may rely on that.
                        token_floor = lease.token
                        yield from exchange.send("FG.RELEASE", lease.ticket)
                        raise LockLost("LEASE_LOST", f"The sequencer has repeated an old token: resource={lease.name}")
                except FencegateError as error:
                    if error.verdict == "GRANTS_WITHHELD" and wait == TIME_MAX:
                        continue
                    # Only failures in quick succession count, so that a standby outlasts any number of outages.
                    failures = failures + 1 if monotonic() - started_at < self._pool.timeout else 1
                    if error.verdict not in _STARTS_AGAIN or failures == _STARTS_MAX:
                        # A cancellation needs the same right, and the server would log a second refusal.
                        is_refused = error.verdict == "NOT_ALLOWED" and not exchange.was_repeated
                        raise
                    continue
                if wait < TIME_MAX:
                    is_refused = not failures
                    raise _taken(request)
        except Exception:
            if is_refused or not exchange.sent_at:
                give_back()
            else:
                self._clean_up(self._cancel(request.name, identity, give_back))
            raise
        finally:
            if exchange.in_doubt:
                self._ids.retire(request_id)

    def _await_grant(
        self, exchange: Exchange, request: LockRequest, wait: float, identity: tuple[Word, ...]
    ) -> Operation[Lease | None]:
        """Returns None if the sequencer has refused it. After `LockTaken`, the acquire must be cancelled."""
        arguments = (request.name, round(request.first_ttl * 1000), "WAIT", math.ceil(wait * 1000), *identity)
        block_end = exchange.deadline - GRACE / 2
        polls_first = not wait or self._running > _BURST_MIN or self._short_attempt(request)
        block_ms = POLL_MS if polls_first else BLOCK_MS
        while True:
            block_ms = math.ceil(max(min(block_ms, (block_end - monotonic()) * 1000), POLL_MS))
            reply = yield from exchange.send("FG.ACQUIRE", *arguments, block_ms=block_ms)
            if not isinstance(reply, int):  # Otherwise it is the position in the queue.
                break
            if monotonic() >= block_end:
                yield from self._check_grant_delay(exchange, request, identity)
                raise _taken(request)
            block_ms = self._pool.next_block_ms("FG.ACQUIRE")
        if queue := self._queues.get((request.name, False)):
            queue.contended_at = monotonic()
        if reply is None:
            return None
        lease = Lease(self._pool, request, reply, exchange.sent_at)
        if request.timeout == 0 and request.minimum_hold:
            yield from self._check_tick(lease)
        # Without renewals, the time in the queue would be missing from the TTL for good.
        renew_at = lease.renew_at if request.renew else exchange.sent_at + request.ttl / 100
        if monotonic() >= renew_at:
            yield from lease.renew(exchange.deadline)
        return lease

    def _check_grant_delay(
        self, exchange: Exchange, request: LockRequest, identity: tuple[Word, ...]
    ) -> Operation[None]:
        """A position in the queue shows no holder, so this tries once. Cancelling the wait releases what that gets."""
        ttl_ms = round(request.first_ttl * 1000)
        try:
            yield from exchange.send("FG.ACQUIRE", request.name, ttl_ms, "WAIT", 0, *identity[:-1], next(self._serials))
        except Unreachable as error:
            if error.verdict == "GRANTS_WITHHELD":
                raise

    def _check_tick(self, lease: Lease) -> Operation[None]:
        """Refuses a grant that came so late that another host has, or may have, run this tick of a scheduled job."""
        request = lease.request
        delay = monotonic() - request.called_at
        if delay <= request.minimum_hold / 10:
            return
        last_end = None
        with suppress(FencegateError):  # Without a reply, only the delay decides.
            last_end = yield from Exchange(self._pool).send("FG.LASTEND", lease.ticket)
        if last_end:
            ago_ms, is_exact = last_end
            if ago_ms / 1000 >= monotonic() - request.called_at:
                return
            if is_exact:
                raise _taken(request)
        if delay > max(request.minimum_hold / 2, 0.1 if last_end else 1):
            raise Unreachable(
                "UNREACHABLE",
                f"The lock was granted so late that another host may have run this tick: resource={request.name}"
                f" delay={delay:.3f}. A minimum hold time of twice the URL's timeout avoids this.",
            )

    def _cancel(self, name: str, identity: tuple[Word, ...], give_back: Job) -> Operation[None]:
        exchange = Exchange(self._pool)
        try:
            # In an outage each attempt would use up an ID. A lease that nobody cancels expires.
            if monotonic() >= self._outage_until or self._pool.lanes["FG.ACQUIRE"].is_responsive:
                yield from exchange.send("FG.CANCEL", name, *identity)
        except FencegateError as error:
            log(logging.INFO, "An acquire was not cancelled: resource=%s cause=%s", name, error)
            if isinstance(error, Unreachable):
                self._outage_until = monotonic() + self._pool.timeout
        # A delayed copy of the cancellation could release a later lease.
        if not exchange.was_repeated:
            give_back()


def _taken(request: LockRequest) -> LockTaken:
    return LockTaken("WAIT_TIMED_OUT" if request.timeout else "DENIED", f"The lock is taken: resource={request.name}")
