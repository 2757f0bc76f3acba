"""Renews leases and cleans up, on threads and connections of its own, so that a blocked caller loses no lock."""

import math
import threading
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from queue import SimpleQueue
from time import monotonic
from typing import TypeAlias

from ._errors import FencegateError, LockLost
from ._exchange import Operation, log
from ._lease import Lease
from ._pool import Pool
from ._url import Settings

Job: TypeAlias = Callable[[], Operation[object]]

_WORKERS_MAX = 8
_EARLY_SHARE = 1 / 12  # Leases that are due within this share of their TTL are renewed together, which saves scans.


class Keeper:
    """Thread-safe. Its threads start on demand, and do not keep the process alive."""

    def __init__(self, settings: Settings) -> None:
        self._timeout = settings.timeout
        self._pool = Pool(settings)
        self._changed = threading.Condition()
        self._leases: dict[Lease, Callable[[], None]] = {}
        self._jobs: SimpleQueue[Job | None] = SimpleQueue()
        self._unfinished = 0
        self._workers = 0
        self._wake_at = math.inf
        self._timer: threading.Thread | None = None
        self._is_closed = False

    def keep(self, lease: Lease, on_ended: Callable[[], None]) -> None:
        with self._changed:
            if self._is_closed:
                raise RuntimeError("The gate is closed")
            self._leases[lease] = on_ended
            if self._timer is None:
                self._timer = threading.Thread(target=self._run_timer, name="fencegate-timer", daemon=True)
                self._timer.start()
            self._wake_by(lease.renew_at)

    def forget(self, lease: Lease) -> Callable[[], Operation[LockLost | None]]:
        """Stops the renewals, and returns the job that releases the lease."""
        with self._changed:
            return partial(lease.release, self._leases.pop(lease, lambda: None))

    def start(self, job: Job) -> None:
        with self._changed:
            if self._pool.is_closed:
                return
            self._unfinished += 1
            self._jobs.put(job)
            if self._workers < min(self._unfinished, _WORKERS_MAX):
                self._workers += 1
                threading.Thread(target=self._run_jobs, name="fencegate-worker", daemon=True).start()

    def close(self) -> None:
        """Releases all leases, and waits for that and for the other jobs."""
        with self._changed:
            self._is_closed = True
            leases = list(self._leases)
            self._changed.notify_all()
        for lease in leases:
            lease.lose("LEASE_LOST", "the gate was closed")
            self.start(self.forget(lease))
        with self._changed:
            self._changed.wait_for(lambda: not self._unfinished, self._timeout)
            self._pool.close()
            for _ in range(self._workers):
                self._jobs.put(None)

    def _wake_by(self, time: float) -> None:
        if time < self._wake_at:
            self._wake_at = time
            self._changed.notify_all()

    def _run_timer(self) -> None:
        while True:
            with self._changed:
                while not self._is_closed and (delay := self._wake_at - monotonic()) > 0:
                    self._changed.wait(min(delay, 3600))
                if self._is_closed:
                    return
                self._wake_at = math.inf
                leases = list(self._leases)
            wake_at = min(map(self._check, leases), default=math.inf)
            with self._changed:
                self._wake_by(wake_at)

    def _check(self, lease: Lease) -> float:
        """Starts what is due, and returns when to check the lease again."""
        if not lease.is_owned():
            lease.lose("LEASE_LOST", "its HeldLock was garbage collected")
        if lease.loss():
            # It is not released here, because its holder may still be working.
            if not lease.is_owned() and lease.close():
                self.start(self.forget(lease))
            return math.inf
        if monotonic() >= lease.renew_at - lease.ttl * _EARLY_SHARE:
            lease.renew_at = math.inf
            self.start(partial(self._renew, lease))
        return min(lease.renew_at, lease.deadline)

    def _renew(self, lease: Lease) -> Operation[None]:
        if lease.is_closed or lease.loss():
            return
        try:
            yield from lease.renew(min(lease.deadline, monotonic() + self._timeout))
        except LockLost as loss:
            lease.lose(loss.verdict, loss.message)
        finally:
            with self._changed:
                self._wake_by(lease.renew_at)

    def _run_jobs(self) -> None:
        while job := self._jobs.get():
            try:
                with suppress(FencegateError):  # The job has recorded it.
                    self._pool.run(job())
            except Exception:
                if not self._pool.is_closed:
                    log.exception("A background job failed")
            with self._changed:
                self._unfinished -= 1
                self._changed.notify_all()
