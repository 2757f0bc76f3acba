"""A semaphore on ordinary locks. Java and Node follow the same steps, so all three exclude each other.

A permit is the lock `NAME/<slot>`. The holder of `NAME/queue` is the first waiter, and alone watches the slots.
After a change, the last record of `NAME/permits` has the number of permits, and of the slots that may still be held.
Until then each holder claims its number with a lock such as `NAME/~008003`.
"""

import math
import re
from bisect import bisect_left
from contextlib import suppress
from time import monotonic
from typing import Any, NamedTuple

from . import _reads, _writes
from ._acquirer import ACQUIRES_PER_NAME_MAX
from ._client import Call, Client, Clients
from ._errors import InvalidRequest, LockTaken, PermitsMismatch, Unreachable
from ._exchange import Exchange
from ._lease import Lease
from ._nesting import is_own, refuse_own
from ._pool import jitter
from ._request import TTL_MIN, LockRequest, Wait, check_seconds
from ._tasks import Event, Operation

_PERMITS_MAX = 1000
_NAME_LENGTH_MAX = 120
_BRIEF_TTL_MAX = 10  # For the locks that delay all other callers if their holder dies.
_SHORT_WAIT = 0.1
_FIRST_TRIES = 4
_DISPUTE = 1  # How long a caller that agrees with some holders waits for another number's claim to end.
_LOOK_MAX = 10
_LOOK_PER_WAITER = 0.002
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
        self._current = permits  # The number that the last check has found, which is higher after an increase.
        self._is_stored = False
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
        if timeout is None and all(is_own(client.pool, f"{self.name}/{slot}") for slot in range(self._current)):
            raise RuntimeError(f"The caller holds every permit, so it would wait for itself: semaphore={self.name}")
        acquire = _Steps(self, client, Wait(timeout)).acquire()
        return Call(client.locks.until_closed(acquire), undo=lambda grant: client.locks.discard(grant.lease))

    def _change_permits(self, client: Client, timeout: float | None) -> Call[None]:
        refuse_own(client.pool, (f"{self.name}/{slot}" for slot in range(self.permits, _PERMITS_MAX)), timeout)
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
        self._queue_name = f"{semaphore.name}/queue"
        self._client = client
        self._pool = client.pool
        self._locks = client.locks
        self._wait = wait
        self._claim: Lease | None = None  # Until a slot gets it.
        self._outage: Unreachable | None = None  # Of a slot that was tried since the latest list.

    def acquire(self) -> Operation[Grant]:
        try:
            return (yield from self._acquire())
        finally:
            if self._claim:
                self._locks.discard(self._claim)

    def _acquire(self) -> Operation[Grant]:
        if not self._semaphore._is_checked:
            yield from self._check()
        while True:
            grant = yield from self._take_any()
            try:
                if (yield from self._admit(grant)):
                    return grant
            except Exception:
                self._locks.discard(grant.lease)
                raise
            self._locks.discard(grant.lease)
            yield from self._check()

    def change_permits(self) -> Operation[None]:
        lease = yield from self._locks.acquire(self._wait.request(self._counts_name, self._ttl))
        try:
            counts = yield from self._read_counts()
            known = counts.slots if counts else (yield from self._slots_used())
            before = max(self._permits, known, (yield from self._slots_in_use()))
            yield from self._write_counts(lease, before)
            # A caller that found no record may have taken a higher slot since.
            for slot in range(self._permits, max(before, (yield from self._slots_in_use()))):
                # This waits for the holder of a removed slot, or fences one that has lost it.
                request = self._wait.request(f"{self._name}/{slot}", self._brief_ttl)
                yield from self._locks.release((yield from self._locks.acquire(request)))
            if before > self._permits:
                yield from self._write_counts(lease, self._permits)
            yield from self._locks.release(lease)
        finally:
            self._locks.discard(lease)

    def _take_any(self) -> Operation[Grant]:
        """Returns a slot for which the number of permits has yet to be checked."""
        listed = self._semaphore._current
        queued, free = yield from self._list_free()
        if len(free) > queued and (grant := (yield from self._take(free, is_first_waiter=False))):
            return grant
        if not self._wait.is_over and (grant := (yield from self._take_in_turn())):
            return grant
        if self._outage:
            raise self._outage
        if self._wait.is_try:
            yield from self._check()  # The slots may only seem taken, because this caller's number is outdated.
            if self._semaphore._current != listed:
                return (yield from self._take_any())
        verdict = "DENIED" if self._wait.is_try else "WAIT_TIMED_OUT"
        raise LockTaken(verdict, f"All permits are taken or awaited: semaphore={self._name} permits={listed}")

    def _take_in_turn(self) -> Operation[Grant | None]:
        turn = Call(
            self._locks.acquire(self._wait.request(self._queue_name, self._brief_ttl)), undo=self._locks.discard
        )
        ended, queued_at = Event(), monotonic()
        own_waiters = self._client.queued.setdefault(self._name, [])
        own_waiters.append(queued_at)
        try:
            turn.start(self._client.reactor, ended.set)
            if grant := (yield from self._look_until(ended, own_waiters, queued_at)):
                return grant
            turn.result(self._client.reactor)
            return (yield from self._await_first_free())
        except LockTaken:
            return None
        finally:
            turn.abandon()
            del own_waiters[bisect_left(own_waiters, queued_at)]
            if not own_waiters:
                del self._client.queued[self._name]

    def _look_until(self, ended: Event, own_waiters: list[float], queued_at: float) -> Operation[Grant | None]:
        """Passing the queue on takes several round trips, so a waiter takes a slot if those ahead can have one too."""
        pause = _SHORT_WAIT
        while True:
            yield ended, monotonic() + pause
            if ended.is_set:
                return None
            ahead = bisect_left(own_waiters, queued_at)
            pause = min(2 * pause, _LOOK_MAX)
            with suppress(Unreachable):  # The wait for the queue reports an outage that lasts.
                if ahead < self._semaphore._current and not self._wait.is_over:
                    queued, free = yield from self._list_free()
                    if len(free) <= 1:  # The first waiter keeps up, unless this caller's number is outdated.
                        yield from self._check()
                        continue
                    if ahead < len(free) and queued > min(len(own_waiters), ACQUIRES_PER_NAME_MAX):
                        ahead = max(ahead, (yield from self._clients_ahead(queued, len(free), queued_at)))
                    if len(free) <= ahead < self._permits and not (self._claim or self._semaphore._is_stored):
                        yield from self._agree(jitter.randrange(_PERMITS_MAX))  # Later, it would keep a slot idle.
                    others = jitter.sample(free[1:], min(_FIRST_TRIES, len(free) - 1))  # The lowest is left.
                    if ahead < len(free) and (grant := (yield from self._try_each(others))):
                        return grant
                pause = min(max(ahead * _LOOK_PER_WAITER, _SHORT_WAIT), _LOOK_MAX)

    def _clients_ahead(self, queued: int, free: int, queued_at: float) -> Operation[int]:
        """Counts the queue's holder and the clients that have waited longer, or all if they outnumber `free`."""
        waiters = yield from _reads.waiters(self._pool, self._queue_name, free, self._wait.deadline)
        waited = monotonic() - queued_at
        older = sum(waiter.waited > waited for waiter in waiters)
        return 1 + older if older < len(waiters) else queued

    def _await_first_free(self) -> Operation[Grant | None]:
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
            try:
                return Grant(slot, (yield from self._try(slot)))
            except LockTaken:
                pass
            except Unreachable as outage:
                self._outage, outages = outage, outages + 1
                if outages == _FIRST_TRIES or (self._wait.is_over and not self._wait.is_try):
                    break
        return None

    def _try(self, suffix: int | str) -> Operation[Lease]:
        deadline = self._wait.deadline
        deadline = deadline and min(deadline, monotonic() + self._pool.timeout)
        return self._locks.acquire(LockRequest(f"{self._name}/{suffix}", self._ttl, 0, try_deadline=deadline))

    def _list_free(self, block_ms: int = 0) -> Operation[tuple[int, list[int]]]:
        queued, free = yield from self._send("FG.FREE", self._name, self._semaphore._current, block_ms=block_ms)
        self._outage = None
        return queued, free

    def _slots_in_use(self) -> Operation[int]:
        """Returns the number after that of the highest slot that is held."""
        _, free = yield from self._send("FG.FREE", self._name, _PERMITS_MAX)
        return 1 + max(set(range(_PERMITS_MAX)).difference(free), default=-1)

    def _slots_used(self) -> Operation[int]:
        """Without a stored number, the claims and the logs show which slots an expired holder may still write to."""
        claimed: list[int] = yield from self._send("FG.CLAIMS", self._name)
        logs = yield from _reads.resources(self._pool, f"{self._name}/", self._wait.deadline)
        return max([0, *claimed, *(slot + 1 for slot in range(_PERMITS_MAX) if f"{self._name}/{slot}" in logs)])

    def _check(self) -> Operation[None]:
        end = monotonic() + _DISPUTE
        while not (yield from self._follow()):
            claimed = yield from self._send("FG.CLAIMS", self._name)
            if not (others := set(claimed) - {self._permits}):
                break
            if self._permits not in claimed or monotonic() >= end:
                raise self._mismatch(min(others))
            yield Event(), monotonic() + _SHORT_WAIT
        self._semaphore._is_checked = True

    def _admit(self, grant: Grant) -> Operation[bool]:
        """Returns False if a reduction has removed the slot, or another number is claimed."""
        counts = yield from self._follow()
        if grant.slot >= (counts.permits if counts else self._permits):
            return False
        if counts:
            return True
        is_agreed = self._claim is not None or (yield from self._agree(grant.slot))
        grant.lease.claim, self._claim = self._claim, None
        return is_agreed

    def _agree(self, index: int) -> Operation[bool]:
        """Takes a claim, and keeps it unless another number is claimed too. If two disagree, one sees the other."""
        claim = yield from self._take_claim(index)
        try:
            if set((yield from self._send("FG.CLAIMS", self._name))) <= {self._permits}:
                self._claim = claim
        finally:
            if not self._claim:
                self._locks.discard(claim)
        return self._claim is not None

    def _take_claim(self, index: int) -> Operation[Lease]:
        """The slot's previous holder may still have its claim, and a claim's partition may be down."""
        outages = 0
        while True:
            try:
                return (yield from self._try(f"~{self._permits:03x}{index & 0xFFF:03x}"))
            except LockTaken:
                pass
            except Unreachable:
                outages += 1
                if self._wait.is_over and (outages == _FIRST_TRIES or not self._wait.is_try):
                    raise
                yield Event(), monotonic() + min(_SHORT_WAIT, self._wait.rest)
            index += _PERMITS_MAX

    def _follow(self) -> Operation[_Counts | None]:
        counts = yield from self._read_counts()
        permits = counts.permits if counts else self._permits
        if permits < self._permits or (permits > self._permits and not self._semaphore._is_checked):
            raise self._mismatch(permits)
        self._semaphore._current, self._semaphore._is_stored = permits, counts is not None
        return counts

    def _mismatch(self, permits: int) -> PermitsMismatch:
        self._semaphore._is_checked = False
        return PermitsMismatch(
            "PERMITS_MISMATCH",
            f"The semaphore has another number of permits: semaphore={self._name} permits={permits}"
            f" requested={self._permits}. Use that number, or change it with change_permits().",
        )

    def _send(self, command: str, *arguments: str | int, block_ms: int = 0) -> Operation[Any]:
        return Exchange(self._pool, self._wait.deadline).send(command, *arguments, block_ms=block_ms)

    def _read_counts(self) -> Operation[_Counts | None]:
        record = yield from self._send("FG.GET", self._counts_name)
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
