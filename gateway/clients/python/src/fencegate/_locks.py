"""Keeps the leases of one gate in one process, from their grants to their releases."""

import logging
import math
from time import monotonic

from ._acquirer import Acquirer
from ._errors import FencegateError, GateClosed, LockLost
from ._lease import Lease
from ._native import Job, log
from ._pool import Pool
from ._reactor import Reactor
from ._request import LockRequest
from ._tasks import Event, Operation, T, Task

_CLOSE_WAIT = 3  # First for jobs and pending writes, and then again for the releases.


class Locks:
    """Runs on the reactor."""

    def __init__(self, reactor: Reactor, pool: Pool) -> None:
        self._reactor = reactor
        self._timeout = pool.timeout
        self._former = pool.former
        self._acquirer = Acquirer(pool, self._clean_up)
        self._leases: dict[Lease, Job] = {}  # With the function that gives back its request ID.
        self._waits: set[Task] = set()
        self._clean_ups: set[Task] = set()
        self._unawaited: dict[str, Task] = {}  # The latest release of each name that is running in the background.
        self._closing = Event()

    def until_closed(self, operation: Operation[T]) -> Operation[T]:
        """Runs an operation that fails as soon as the gate closes."""
        if self._closing.is_set:
            raise GateClosed
        if self._reactor.current in self._waits:  # It is a step of another such operation.
            return (yield from operation)
        return (yield from self._reactor.as_member(self._waits, operation))

    def acquire(self, request: LockRequest) -> Operation[Lease]:
        # A try that overtook the release would find the lock taken. Any other acquire may share its commit.
        if request.timeout == 0 and (release := self._unawaited.get(request.name)):
            yield from self.until_closed(_await_task(release, request.try_deadline or math.inf))
        lease, on_ended = yield from self.until_closed(self._acquirer.acquire(request))
        self._leases[lease] = on_ended
        self._reactor.spawn(self._keep(lease))
        return lease

    def discard(self, lease: Lease) -> None:
        """Releases a lease that its caller never got, without its minimum hold time."""
        lease.minimum_end = 0
        self._end(lease)

    def release(self, lease: Lease) -> Operation[None]:
        if batch := lease.sends.newest():
            yield batch.done, math.inf
        yield from _await_writes(lease, self._timeout)
        release = self._end(lease)
        if release and not lease.is_release_awaited:
            self._reactor.spawn(self._track_unawaited(lease.name, release))
        # A loss may be due to an outage. After a close, however, the process may exit next.
        elif release and (self._closing.is_set or not lease.loss()):
            yield release.ended, math.inf

    def _track_unawaited(self, name: str, release: Task) -> Operation[None]:
        self._unawaited[name] = release
        yield release.ended, math.inf
        if self._unawaited.get(name) is release:
            del self._unawaited[name]

    def release_all(self, leases: list[Lease]) -> Operation[None]:
        """Starts the releases in reverse order. None waits for another, so an outage delays them only once."""
        for release in [self._reactor.spawn(self.release(lease)) for lease in reversed(leases)]:
            yield release.ended, math.inf

    def close(self) -> Operation[None]:
        leases = list(self._leases)
        if not self._closing.is_set:
            self._closing.set()
            self._reactor.close()
            for task in list(self._waits):
                task.step(GateClosed())
            for lease in leases:
                self._reactor.spawn(self._end_at_close(lease))
        end = monotonic() + _CLOSE_WAIT
        for lease in leases:
            yield lease.closed, end
        end = monotonic() + _CLOSE_WAIT
        for task in list(self._clean_ups):
            yield task.ended, end

    def report_losses(self) -> None:
        for lease in self._leases:
            lease.report_loss()

    def _keep(self, lease: Lease) -> Operation[None]:
        self._former.add_lease()
        while not (lease.closed.is_set or lease.loss()):
            if lease.request.renew and lease.ends_with_owner and not lease.is_owned():
                lease.lose("LEASE_LOST", "its HeldLock was garbage collected")
            else:
                yield from self._renew_or_wait(lease, lease.deadline)
        self._former.remove_lease()
        lease.report_loss()
        # A lost lock is not released while its holder may still be working.
        while not lease.closed.is_set and lease.is_owned():
            yield lease.closed, monotonic() + self._timeout
        self._end(lease)

    def _renew_or_wait(self, lease: Lease, end: float) -> Operation[None]:
        if not lease.request.renew:
            yield lease.closed, end
        elif monotonic() < lease.renew_at:
            yield lease.closed, min(lease.renew_at, end)
        else:
            # A renewal may outlast its deadline, and the report of a loss must not wait for it.
            yield self._reactor.spawn(_renew(lease, min(end, monotonic() + self._timeout))).ended, end

    def _end_at_close(self, lease: Lease) -> Operation[None]:
        yield from _await_writes(lease, _CLOSE_WAIT)
        end = monotonic() + lease.ttl if lease.request.renew else lease.deadline
        lease.lose("LEASE_LOST", "the gate was closed")
        # The next holder's job must not start before this one has returned.
        while lease.has_job and not lease.closed.is_set and monotonic() < end:
            yield from self._renew_or_wait(lease, end)
        self._end(lease)

    def _end(self, lease: Lease) -> Task | None:
        """Starts the release, unless that has happened before."""
        if lease.closed.is_set:
            return None
        lease.report_loss()
        lease.closed.set()
        if lease.claim:
            self._end(lease.claim)
        return self._clean_up(self._send_release(lease, self._leases.pop(lease)))

    def _send_release(self, lease: Lease, on_ended: Job) -> Operation[None]:
        try:
            yield from lease.release()
        except FencegateError as error:
            message = "A lock was not released, and is left to expire: resource=%s cause=%s"
            log(logging.WARNING, message, lease.name, error)
        else:
            on_ended()

    def _clean_up(self, operation: Operation[None]) -> Task:
        """Starts a task that `close` waits for."""
        return self._reactor.spawn(self._reactor.as_member(self._clean_ups, operation))


def _renew(lease: Lease, deadline: float) -> Operation[None]:
    try:
        yield from lease.renew(deadline)
    except LockLost as loss:
        lease.lose(loss.verdict, loss.message)
    except FencegateError:
        pass  # The lease has recorded it, and the time of the next attempt.


def _await_task(task: Task, deadline: float) -> Operation[None]:
    yield task.ended, deadline


def _await_writes(lease: Lease, limit: float) -> Operation[None]:
    end = monotonic() + limit
    if lease.writing.holders and not lease.loss() and (yield from lease.writing.acquire(lambda: end)):
        lease.writing.release()
