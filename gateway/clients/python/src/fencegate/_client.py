"""Hands the calls of threads, greenlets and event loops to a gate's reactor, and their results back."""

import asyncio
import importlib
import os
import threading
import weakref
from collections.abc import Callable
from functools import partial
from typing import Generic, TypeVar

from ._errors import GateClosed
from ._locks import Locks
from ._native import Job, active_gevent, new_lock, new_reentrant_lock
from ._notifier import Notifier
from ._pool import Pool
from ._reactor import OUT_OF_MEMORY, Reactor
from ._tasks import Operation, T, Task
from ._url import Settings

Handle = TypeVar("Handle")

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
        self,
        operation: Operation[T],
        *,
        undo: Callable[[T], object] | None = None,
        is_shielded: bool = False,
        error_of_failure: Callable[[str], Exception] | None = None,
    ) -> None:
        self.is_shielded = is_shielded
        self._error_of_failure = error_of_failure  # Gets the reason why the reactor has failed.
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
        except MemoryError:
            raise
        except Exception as error:
            self._errors.append(error)
        on_done()

    def abandon(self) -> None:
        if self._results and self._undo:
            self._undo(self._results[0])
        elif self._task and not self.is_shielded:
            self._task.step(_Interrupted())

    def result(self, reactor: Reactor) -> T:
        if self._errors:
            raise self._errors.pop()
        if not self._results:
            raise self.error_of_stopped(reactor)
        return self._results[0]

    def error_of_stopped(self, reactor: Reactor) -> Exception:
        if reactor.failure and self._error_of_failure:
            return self._error_of_failure(reactor.failure)
        if reactor.failure == OUT_OF_MEMORY:
            return MemoryError("The gate ran out of memory, and has lost its locks")
        return GateClosed()


class Client:
    """A gate in one process. Once it is garbage collected, its reactor stops after the last lease. Thread-safe."""

    def __init__(self, settings: Settings) -> None:
        self.reactor = Reactor()
        self.pool = Pool(self.reactor, settings)
        self.locks = Locks(self.reactor, self.pool)
        self.queued: dict[str, list[float]] = {}  # When the waiting calls of each semaphore joined its queue.
        self._notifier = Notifier(self.reactor)
        self.replacing = new_reentrant_lock()
        weakref.finalize(self, self.reactor.post, self.reactor.close).atexit = False  # type: ignore[misc]
        self.reactor.start(partial(_on_failed, self.locks, self._notifier))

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
            dispatcher = gevent.get_hub().loop.run_callback_threadsafe
            on_done = partial(self._notifier.add, dispatcher, event.set, call)
            wake, wait = partial(dispatcher, event.set), event.wait
        else:
            latch = new_lock()
            latch.acquire()
            # The release is the duty cycle's last step, so that the caller finds the interpreter's lock free.
            on_done = partial(self.reactor.deferred.append, latch.release)
            wake, wait = latch.release, latch.acquire
        try:
            self._notifier.waiting[call] = wake
            self._start(call, on_done)
            while not wait(timeout=_MAIN_THREAD_WAIT_SLICE if is_main_thread else _WAIT_SLICE):
                self._check_process()
        except BaseException:
            self._abandon(call)
            raise
        finally:
            self._notifier.waiting.pop(call, None)
        return call.result(self.reactor)

    async def run_async(self, call: Call[T]) -> T:
        loop = asyncio.get_running_loop()
        done = loop.create_future()

        def wake() -> None:
            if not done.done():
                done.set_result(None)

        try:
            self._notifier.waiting[call] = partial(loop.call_soon_threadsafe, wake)
            self._start(call, partial(self._notifier.add, loop.call_soon_threadsafe, wake, call))
            await done
        except BaseException:
            self._abandon(call)
            raise
        finally:
            self._notifier.waiting.pop(call, None)
        return call.result(self.reactor)

    def acquire(self, call: Call[T], handle_of: Callable[[T, "Client"], Handle]) -> Handle:
        """Runs a call that gets locks, and releases them if their handle cannot be made."""
        return self._hand_over(call, self.run(call), handle_of)

    async def acquire_async(self, call: Call[T], handle_of: Callable[[T, "Client"], Handle]) -> Handle:
        return self._hand_over(call, await self.run_async(call), handle_of)

    def close(self) -> None:
        try:
            self.run(Call(self.locks.close(), is_shielded=True))
        except GateClosed:
            pass
        except MemoryError:
            self.reactor.on_out_of_memory()

    async def close_async(self) -> None:
        try:
            await self.run_async(Call(self.locks.close(), is_shielded=True))
        except GateClosed:
            pass
        except MemoryError:
            self.reactor.on_out_of_memory()

    def _hand_over(self, call: Call[T], granted: T, handle_of: Callable[[T, "Client"], Handle]) -> Handle:
        try:
            return handle_of(granted, self)
        except BaseException:
            self._abandon(call)
            raise

    def _start(self, call: Call[T], on_done: Job) -> None:
        if not self.reactor.post(partial(call.start, self.reactor, on_done)):
            raise call.error_of_stopped(self.reactor)

    def _abandon(self, call: Call[T]) -> None:
        try:
            self.reactor.post(call.abandon)
        except MemoryError:
            self.reactor.on_out_of_memory()

    def _check_process(self) -> None:
        """A waiting greenlet survives a fork."""
        if self.reactor.is_inherited():
            raise GateClosed("The call belongs to the parent of this forked process")


def _on_failed(locks: Locks, notifier: Notifier) -> None:
    """The callers come first, because a loss callback that has no thread of its own may wait for one of them."""
    notifier.wake_after_failure()
    locks.report_losses()


class Clients:
    """Gives a forked process a client of its own: the parent's thread is gone, and its IDs would share its leases.

    It also replaces a client that has run out of memory.
    """

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self._by_pid: dict[int, Client] = {}
        self._is_closed = False

    def get(self) -> Client:
        pid = os.getpid()
        if pid not in self._by_pid and not self._is_closed:
            self._by_pid.setdefault(pid, Client(self.settings))
        if (client := self._by_pid.get(pid)) and client.reactor.failure == OUT_OF_MEMORY and not self._is_closed:
            with client.replacing:
                if self._by_pid[pid] is client:
                    self._by_pid[pid] = Client(self.settings)
        if self._is_closed:
            raise GateClosed
        return self._by_pid[pid]

    def close(self) -> Client | None:
        """Refuses further calls, and returns the client that the caller has to close."""
        self._is_closed = True
        return self._by_pid.get(os.getpid())
