"""A semaphore on ordinary locks. Java and Node follow the same steps, so all three exclude each other.

A permit is the lock `NAME/<slot>`. The holder of `NAME/queue` is the first waiter, and alone watches the slots.
The last record of `NAME/permits` has the number of permits, and of the slots that may still be held.
"""

import math
import re
from time import monotonic
from typing import NamedTuple

from . import _writes
from ._client import Call, Client, Clients
from ._errors import InDoubt, InvalidRequest, LockLost, LockTaken, PermitsMismatch, Unreachable
from ._exchange import Exchange
from ._lease import Lease
from ._pool import jitter
from ._request import TTL_MIN, LockRequest, Wait, check_seconds
from ._tasks import Event, Operation

_PERMITS_MAX = 1000
_NAME_LENGTH_MAX = 120
_BRIEF_TTL_MAX = 10  # For the locks that delay all other callers if their holder dies.
_SHORT_WAIT = 0.1
_FIRST_TRIES = 4
_RECORD = re.compile(rb"permits=([1-9]\d{0,3}) slots=([1-9]\d{0,3})")


class Grant(NamedTuple):
    slot: int
    lease: Lease


class _Counts(NamedTuple):
    permits: int
    slots: int


class BaseSemaphore:
    """Checks arguments on the caller's thread, and returns the calls for a subclass to run."""

    def __init__(self, clients: Clients, name: str, permits: int, ttl: float | None) -> None:
        if not isinstance(name, str) or type(permits) is not int:
            raise TypeError(f"The name must be str, and permits int: {name=} {permits=}")
        if not 1 <= len(name.encode()) <= _NAME_LENGTH_MAX:
            raise ValueError(f"A semaphore's name must have 1 to {_NAME_LENGTH_MAX} bytes: {name=}")
        if not 1 <= permits <= _PERMITS_MAX:
            raise ValueError(f"permits must be from 1 to {_PERMITS_MAX}: {permits=}")
        self._clients = clients
        self._name = name
        self._permits = permits
        self._ttl = clients.settings.ttl_or_default(ttl)
        self._is_checked = False
        check_seconds("ttl", self._ttl, TTL_MIN)

    @property
    def name(self) -> str:
        return self._name

    @property
    def permits(self) -> int:
        return self._permits

    def __repr__(self) -> str:
        return f"Semaphore(name={self.name!r}, permits={self.permits})"

    def _acquire(self, client: Client, timeout: float | None) -> Call[Grant]:
        acquire = _Steps(self, client, Wait(timeout)).acquire()
        return Call(client.locks.until_closed(acquire), undo=lambda grant: client.locks.discard(grant.lease))

    def _change_permits(self, client: Client, timeout: float | None) -> Call[None]:
        return Call(client.locks.until_closed(_Steps(self, client, Wait(timeout)).change_permits()))


class _Steps:
    """One call of a semaphore. Runs on the reactor."""

    def __init__(self, semaphore: BaseSemaphore, client: Client, wait: Wait) -> None:
        self._semaphore = semaphore
        self._name = semaphore.name
        self._permits = semaphore.permits
        self._ttl = semaphore._ttl
        self._brief_ttl = min(self._ttl, _BRIEF_TTL_MAX)
        self._counts_name = f"{semaphore.name}/permits"
        self._pool = client.pool
        self._locks = client.locks
        self._wait = wait
        self._outage: Unreachable | None = None  # Of a slot that was tried since the latest list.

    def acquire(self) -> Operation[Grant]:
        if not self._semaphore._is_checked:
            yield from self._check()
        queued, free = yield from self._list_free()
        if len(free) > queued and (grant := (yield from self._take(free, is_first_waiter=False))):
            return grant
        if not self._wait.is_over and (grant := (yield from self._take_in_turn())):
            return grant
        if self._outage:
            raise self._outage
        if self._wait.is_try:
            yield from self._check()  # The slots may only seem taken, because this caller's number is outdated.
        verdict = "DENIED" if self._wait.is_try else "WAIT_TIMED_OUT"
        raise LockTaken(verdict, f"All permits are taken or awaited: semaphore={self._name} permits={self._permits}")

    def change_permits(self) -> Operation[None]:
        lease = yield from self._locks.acquire(self._wait.request(self._counts_name, self._ttl))
        try:
            counts = yield from self._read_counts()
            slots = max(self._permits, counts.slots if counts else 0)
            yield from self._write_counts(lease, slots)
            for slot in range(self._permits, slots):
                # This waits for the holder of a removed slot, or fences one that has lost it.
                request = self._wait.request(f"{self._name}/{slot}", self._brief_ttl)
                yield from self._locks.release((yield from self._locks.acquire(request)))
            if slots > self._permits:
                yield from self._write_counts(lease, self._permits)
            yield from self._locks.release(lease)
        finally:
            self._locks.discard(lease)

    def _take_in_turn(self) -> Operation[Grant | None]:
        try:
            queue = yield from self._locks.acquire(self._wait.request(f"{self._name}/queue", self._brief_ttl))
        except LockTaken:
            return None
        try:
            block_ms = 0  # If the number has changed, each waiter in turn learns that without a wait.
            while True:
                _, free = yield from self._list_free(block_ms)
                if free and (grant := (yield from self._take(free, is_first_waiter=True))):
                    return grant
                if self._wait.is_over:
                    return None
                if free:  # A slot without a lease can be unavailable, as during a grant delay.
                    yield Event(), monotonic() + min(_SHORT_WAIT, self._wait.rest)
                else:
                    yield from self._check()
                block_ms = math.ceil(min(self._pool.next_block_ms("FG.FREE"), self._wait.rest * 1000))
        finally:
            self._locks.discard(queue)

    def _take(self, free: list[int], *, is_first_waiter: bool) -> Operation[Grant | None]:
        """Tries the lowest slot, and then the others in random order, so that concurrent callers spread out."""
        tries = _FIRST_TRIES
        while True:
            grant = yield from self._try_each([free[0], *jitter.sample(free[1:], min(tries, len(free)) - 1)])
            if grant or self._outage:
                return grant
            queued, listed = yield from self._list_free()
            if listed == free or len(listed) <= (0 if is_first_waiter else queued):
                return None
            free, tries = listed, 2 * tries

    def _try_each(self, slots: list[int]) -> Operation[Grant | None]:
        """Slots may be in different partitions, so the outage of one does not end the round."""
        outages = 0
        for slot in slots:
            request = LockRequest(f"{self._name}/{slot}", self._ttl, 0, try_deadline=self._try_deadline())
            try:
                lease = yield from self._locks.acquire(request)
            except LockTaken:
                continue
            except Unreachable as outage:
                self._outage, outages = outage, outages + 1
                if outages == _FIRST_TRIES or (self._wait.is_over and not self._wait.is_try):
                    break
                continue
            try:
                yield from self._check()  # A reduction may have removed this slot since the last check.
            except Exception:
                self._locks.discard(lease)
                raise
            return Grant(slot, lease)
        return None

    def _try_deadline(self) -> float | None:
        deadline = self._wait.deadline
        return deadline and min(deadline, monotonic() + self._pool.timeout)

    def _list_free(self, block_ms: int = 0) -> Operation[tuple[int, list[int]]]:
        exchange = Exchange(self._pool, self._wait.deadline)
        queued, free = yield from exchange.send("FG.FREE", self._name, self._permits, block_ms=block_ms)
        self._outage = None
        return queued, free

    def _check(self) -> Operation[None]:
        end = max(self._wait.end, monotonic() + self._pool.timeout)
        while not (counts := (yield from self._read_counts())):
            try:
                yield from self._create()
            except (LockTaken, LockLost, InDoubt, Unreachable) as error:
                if monotonic() >= (self._wait.end if error.verdict == "GRANTS_WITHHELD" else end):
                    raise
        self._semaphore._is_checked = counts.permits == self._permits
        if counts.permits != self._permits:
            raise PermitsMismatch(
                "PERMITS_MISMATCH",
                f"The semaphore has another number of permits: semaphore={self._name} permits={counts.permits}"
                f" requested={self._permits}. Use that number, or change it with change_permits().",
            )

    def _create(self) -> Operation[None]:
        """The wait is short, so that the first callers read the record of one of them, and do not take turns."""
        lease = yield from self._locks.acquire(LockRequest(self._counts_name, self._brief_ttl, _SHORT_WAIT))
        try:
            if not (yield from self._read_counts()):
                yield from self._write_counts(lease, self._permits)
        finally:
            self._locks.discard(lease)

    def _read_counts(self) -> Operation[_Counts | None]:
        record = yield from Exchange(self._pool, self._wait.deadline).send("FG.GET", self._counts_name)
        if record is None:
            return None
        match = _RECORD.fullmatch(record[2])
        if not match or not int(match[1]) <= int(match[2]) <= _PERMITS_MAX:
            message = f"The last record is not that of a semaphore, so use another name: resource={self._counts_name}"
            raise InvalidRequest("MALFORMED", message)
        return _Counts(int(match[1]), int(match[2]))

    def _write_counts(self, lease: Lease, slots: int) -> Operation[None]:
        record = b"permits=%d slots=%d" % (self._permits, slots)
        yield from _writes.in_order(lease, _writes.trim(lease, 0))  # It marks the resource as kept.
        yield from _writes.in_order(lease, _writes.append(lease, [record], None))
