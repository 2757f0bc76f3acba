"""The thread that does all of a gate's I/O, so that a blocked caller, event loop or greenlet delays no renewal."""

import _socket
import logging
import os
import select
import socket
import sys
from collections import deque
from contextlib import suppress
from functools import partial
from time import monotonic

from ._native import (
    RESTART_DELAY,
    Job,
    log,
    new_reentrant_lock,
    original,
    restart_stalled,
    start_and_confirm,
    thread_id,
)
from ._tasks import Scheduler

OUT_OF_MEMORY = "the gate ran out of memory"

_JOBS_PER_CYCLE_MAX = 512
_SLEEP_MAX = 3600
_ABORT_PAUSE = 0.01

_new_poller = original("select", "poll")  # Windows has none.
_select = original("select", "select")
_sleep = original("time", "sleep")
_running: set["Reactor"] = set()


class Reactor(Scheduler):
    """Its thread does not keep the process alive. Only `post`, `on_out_of_memory` and predicates are thread-safe."""

    def __init__(self) -> None:
        super().__init__()
        self.deferred: deque[Job] = deque()  # These run at the end of the duty cycle, which batches system calls.
        self.is_closed = False  # It then stops after its last task.
        self.failure: str | None = None  # Why it has given up its tasks, and renews no lease.
        self._pid = os.getpid()
        self._thread = 0
        self._inbox: deque[Job] = deque()
        self._mutex = new_reentrant_lock()  # A signal handler or a finalizer may post during a post.
        self._is_sleeping = False
        self._is_stopped = False
        self._poller = _new_poller and _new_poller()
        self._watched: dict[int, tuple[_socket.socket, Job, bool]] = {}
        receiver, self._waker = (_socket.socket(fileno=end.detach()) for end in socket.socketpair())
        self._waker.setblocking(False)
        self.watch(receiver, lambda: receiver.recv(4096))

    def start(self, on_failed: Job) -> None:
        """`on_failed` runs after a failure, and is repeated if it runs out of memory."""
        start_and_confirm(partial(self._run, on_failed))

    def is_current(self) -> bool:
        return bool(thread_id() == self._thread) and not self._is_stopped

    def is_inherited(self) -> bool:
        return self._pid != os.getpid()

    def post(self, job: Job) -> bool:
        """Runs a job on the thread. Returns False if that is gone."""
        if self.is_inherited() or sys.is_finalizing():
            return False
        with self._mutex:
            if self._is_stopped:
                return False
            self._inbox.append(job)
            if self._is_sleeping:
                with suppress(BlockingIOError):
                    self._waker.send(b"\0")
        return True

    def close(self) -> None:
        self.is_closed = True

    def on_out_of_memory(self) -> None:
        """Fails the reactor, for a caller that cannot release its locks. It works even if allocations fail."""
        self.failure = self.failure or OUT_OF_MEMORY
        try:
            self.post(self.close)
        except MemoryError:
            return  # The thread wakes before its next renewal.

    def watch(self, stream: _socket.socket, on_ready: Job, *, has_output: bool = False) -> None:
        self._watched[stream.fileno()] = (stream, on_ready, has_output)
        if self._poller:
            self._poller.register(stream, select.POLLIN | (select.POLLOUT if has_output else 0))

    def close_socket(self, stream: _socket.socket) -> None:
        if self._watched.pop(stream.fileno(), None) and self._poller:
            self._poller.unregister(stream)
        stream.close()

    def close_sockets(self) -> None:
        self._waker.close()
        for stream, _, _ in self._watched.values():
            stream.close()
        self._watched.clear()

    def _run(self, on_failed: Job) -> None:
        try:
            self._thread = thread_id()
            _running.add(self)
            while not self._try_stop():
                self._run_duty_cycle()
            self.close_sockets()
        except MemoryError:
            self.failure = OUT_OF_MEMORY
        except Exception as error:
            self.failure = "the gate has failed"
            log(logging.ERROR, "The gate has failed, and is closed", error=error)
        finally:
            while self.failure and not self._try_abort(on_failed):
                _sleep(_ABORT_PAUSE)
            _running.discard(self)

    def _try_stop(self) -> bool:
        if self.is_closed and not self.tasks:
            with self._mutex:
                self._is_stopped = not self._inbox
        return self._is_stopped

    def _try_abort(self, on_failed: Job) -> bool:
        """Returns False while memory is short, or a callback has not begun. The leases are left to expire."""
        try:
            with self._mutex:
                self.is_closed = self._is_stopped = True
            on_failed()
            self.close_sockets()
            self._inbox.clear()
            while self.tasks:
                self.tasks.pop().discard()
            return not restart_stalled()
        except MemoryError:
            return False

    def _run_duty_cycle(self) -> None:
        # Timers use the time before the poll, so after a pause the replies that have arrived count first.
        now = monotonic()
        sleep_max = RESTART_DELAY if restart_stalled() else _SLEEP_MAX
        self._is_sleeping = True
        ready = self._poll(0 if self._inbox or self.ready else min(max(self.next_deadline() - now, 0), sleep_max))
        self._is_sleeping = False
        if self.failure:
            raise MemoryError
        for descriptor in ready:
            if watched := self._watched.get(descriptor):
                watched[1]()
        for _ in range(min(len(self._inbox), _JOBS_PER_CYCLE_MAX)):
            self._inbox.popleft()()
        self.run_due(now)
        while self.deferred:
            self.deferred.popleft()()

    def _poll(self, timeout: float) -> list[int]:
        if self._poller:
            return [descriptor for descriptor, _ in self._poller.poll(timeout * 1000)]
        writers = [descriptor for descriptor, (_, _, has_output) in self._watched.items() if has_output]
        readable, writable, _ = _select(list(self._watched), writers, [], timeout)
        return [*readable, *writable]


def _close_inherited_sockets() -> None:
    """A child that kept them would hide its parent's death from the proxy."""
    for reactor in _running:
        reactor.close_sockets()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_close_inherited_sockets)
