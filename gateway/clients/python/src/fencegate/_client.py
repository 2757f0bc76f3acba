"""Hands the calls of threads, greenlets and event loops to a gate's reactor, and their results back."""

import asyncio
import importlib
import os
import threading
import weakref
from collections.abc import Callable
from functools import partial
from typing import Generic, TypeAlias

from ._errors import GateClosed
from ._locks import Locks
from ._native import Job, active_gevent, new_lock
from ._pool import Pool
from ._reactor import Reactor
from ._tasks import Operation, T, Task
from ._url import Settings

# Runs a job on the caller's event loop or hub, from another thread.
Dispatcher: TypeAlias = Callable[[Job], object]

# A wait without a limit could miss a signal, and gevent would take it for a deadlock.
_MAIN_THREAD_WAIT_SLICE = 1
_WAIT_SLICE = 60


class _Interrupted(Exception):
    """Ends an operation whose caller no longer waits."""


class Call(Generic[T]):
    """An operation, and what happens if its caller is cancelled or interrupted.

    A shielded one then goes on. Any other is interrupted, or `undo` gets its result if it has already succeeded.
    """

    def __init__(
        self, operation: Operation[T], *, undo: Callable[[T], object] | None = None, is_shielded: bool = False
    ) -> None:
        self.is_shielded = is_shielded
        self._operation = operation
        self._undo = undo
        self._task: Task | None = None
        self._results: list[T] = []
        self._errors: list[Exception] = []

    def start(self, reactor: Reactor, on_done: Job) -> None:
        self._task = reactor.spawn(self._run(on_done))

    def _run(self, on_done: Job) -> Operation[None]:
        try:
            self._results.append((yield from self._operation))
        except _Interrupted:
            return
        except Exception as error:
            self._errors.append(error)
        on_done()

    def abandon(self) -> None:
        if self._results and self._undo:
            self._undo(self._results[0])
        elif self._task and not self.is_shielded:
            self._task.step(_Interrupted())

    def result(self) -> T:
        if self._errors:
            raise self._errors.pop()
        return self._results[0]


class _Notifier:
    """Wakes each event loop once per duty cycle. Every wake gives up the interpreter's lock, possibly for long."""

    def __init__(self, reactor: Reactor) -> None:
        self._reactor = reactor
        self._batches: dict[Dispatcher, list[tuple[Job, Job]]] = {}

    def add(self, dispatcher: Dispatcher, wake: Job, abandon: Job) -> None:
        if dispatcher not in self._batches:
            self._batches[dispatcher] = []
            self._reactor.deferred.append(partial(self._flush, dispatcher))
        self._batches[dispatcher].append((wake, abandon))

    def _flush(self, dispatcher: Dispatcher) -> None:
        batch = self._batches.pop(dispatcher)

        def wake_all() -> None:
            for wake, _ in batch:
                wake()

        try:
            dispatcher(wake_all)
        except (RuntimeError, ValueError):  # The event loop is closed, or the hub destroyed.
            for _, abandon in batch:
                abandon()


class Client:
    """A gate in one process. Once it is garbage collected, its reactor stops after the last lease. Thread-safe."""

    def __init__(self, settings: Settings) -> None:
        self.reactor = Reactor()
        self.pool = Pool(self.reactor, settings)
        self.locks = Locks(self.reactor, self.pool)
        self._notifier = _Notifier(self.reactor)
        weakref.finalize(self, self.reactor.post, self.reactor.close).atexit = False  # type: ignore[misc]

    def query(self, operation: Callable[..., Operation[T]], *arguments: object) -> Call[T]:
        """Returns a call that needs no lock. The operation's first argument is the pool."""
        return Call(self.locks.until_closed(operation(self.pool, *arguments)))

    def run(self, call: Call[T]) -> T:
        """Blocks the calling thread, or under gevent only the calling greenlet."""
        if self.reactor.is_current():
            if call.is_shielded:
                self._start(call, lambda: None)
            raise GateClosed("A finalizer that runs on the gate's own thread cannot wait for the gate")
        gevent = active_gevent()
        is_main_thread = threading.get_ident() == threading.main_thread().ident
        on_done: Job
        if gevent and gevent.getcurrent() is not gevent.get_hub():
            event = importlib.import_module("gevent.event").Event()
            on_done = partial(
                self._notifier.add, gevent.get_hub().loop.run_callback_threadsafe, event.set, call.abandon
            )
            wait = event.wait
        else:
            latch = new_lock()
            latch.acquire()
            # The release is the duty cycle's last step, so that the caller finds the interpreter's lock free.
            on_done, wait = partial(self.reactor.deferred.append, latch.release), latch.acquire
        try:
            self._start(call, on_done)
            while not wait(timeout=_MAIN_THREAD_WAIT_SLICE if is_main_thread else _WAIT_SLICE):
                self._check_process()
        except BaseException:
            self.reactor.post(call.abandon)
            raise
        return call.result()

    async def run_async(self, call: Call[T]) -> T:
        loop = asyncio.get_running_loop()
        done = loop.create_future()

        def wake() -> None:
            if not done.cancelled():
                done.set_result(None)

        try:
            self._start(call, partial(self._notifier.add, loop.call_soon_threadsafe, wake, call.abandon))
            await done
        except BaseException:
            self.reactor.post(call.abandon)
            raise
        return call.result()

    def _start(self, call: Call[T], on_done: Job) -> None:
        if not self.reactor.post(partial(call.start, self.reactor, on_done)):
            raise GateClosed

    def _check_process(self) -> None:
        """A waiting greenlet survives a fork."""
        if self.reactor.is_inherited():
            raise GateClosed("The call belongs to the parent of this forked process")


class Clients:
    """Gives a forked process a client of its own: the parent's thread is gone, and its IDs would share its leases."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self._by_pid: dict[int, Client] = {}
        self._is_closed = False

    def get(self) -> Client:
        pid = os.getpid()
        if pid not in self._by_pid and not self._is_closed:
            self._by_pid.setdefault(pid, Client(self.settings))
        if self._is_closed:
            raise GateClosed
        return self._by_pid[pid]

    def close(self) -> Client | None:
        """Refuses further calls, and returns the client that the caller has to close."""
        self._is_closed = True
        return self._by_pid.get(os.getpid())
