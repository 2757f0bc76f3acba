"""Threads of the operating system, whether gevent patches the process before this import, after it, or never."""

import atexit
import importlib
import logging
import os
import sys
from collections import deque
from collections.abc import Callable
from functools import cache, partial
from time import monotonic
from typing import Any, TypeAlias

Job: TypeAlias = Callable[[], object]

RESTART_DELAY = 0.5  # A thread that lacks the memory for its first call ends silently, and is then started again.
_CALLBACK_THREADS_MAX = 32
_EXIT_WAIT = 1

_logger = logging.getLogger("fencegate")
_unstarted: set["_Start"] = set()


def original(module: str, name: str) -> Any:
    """Returns a function of the standard library without gevent's patch, or None if this platform lacks it."""
    monkey = sys.modules.get("gevent.monkey")
    if monkey and monkey.is_object_patched(module, name):
        return monkey.get_original(module, name)
    return getattr(importlib.import_module(module), name, None)


start_thread = original("_thread", "start_new_thread")
thread_id = original("_thread", "get_ident")
new_lock = original("_thread", "allocate_lock")
new_reentrant_lock = original("_thread", "RLock")


def active_gevent() -> Any:
    """Returns the module gevent if it has patched this process, or None."""
    monkey = sys.modules.get("gevent.monkey")
    return sys.modules["gevent"] if monkey and monkey.is_module_patched("socket") else None


class _Start:
    """A job that runs once, on the first thread that gets to it."""

    def __init__(self, job: Job) -> None:
        self.tried_at = monotonic()
        self._unclaimed = [job]

    def run(self) -> None:
        _unstarted.discard(self)
        try:
            job = self._unclaimed.pop()
        except IndexError:
            return
        job()

    def run_aside(self) -> None:
        try:
            self.tried_at = monotonic()
            start_thread(self.run, ())
        except (RuntimeError, MemoryError):
            self.run()


def start_and_confirm(job: Job) -> None:
    """Returns once a new thread runs the job, or the interpreter is exiting and runs no other threads."""
    pending = new_lock()
    pending.acquire()

    def confirm_and_run() -> None:
        pending.release()
        job()

    start = _Start(confirm_and_run)
    start_thread(start.run, ())
    while not (sys.is_finalizing() or pending.acquire(timeout=RESTART_DELAY)):
        start_thread(start.run, ())


def run_aside(job: Job) -> None:
    """Runs a job on a new thread, without waiting for that. If none can start, as in an exit handler, it runs here."""
    start = _Start(job)
    _unstarted.add(start)
    start.run_aside()


def restart_stalled() -> bool:
    """Starts another thread for each job of `run_aside` that is late. Returns whether any has not yet begun."""
    if not _unstarted:
        return False
    for start in _unstarted.copy():
        if monotonic() - start.tried_at >= RESTART_DELAY:
            start.run_aside()
    return True


class _Workers:
    """Runs the application's code, which may block, on threads that end when they are idle. Thread-safe."""

    def __init__(self, count_max: int) -> None:
        self._count_max = count_max
        self._count = 0
        self._jobs: deque[Job] = deque()
        self._mutex = new_reentrant_lock()

    def submit(self, job: Job) -> None:
        with self._mutex:
            self._jobs.append(job)
            if self._count == self._count_max:
                return
            self._count += 1
        try:
            run_aside(self._run)
        except MemoryError:
            self._run()

    def _take(self) -> Job | None:
        with self._mutex:
            if self._jobs:
                return self._jobs.popleft()
            self._count -= 1
            return None

    def _run(self) -> None:
        while job := self._take():
            try:
                _run_logged(job)
            except MemoryError:
                continue  # Only a log message is lost.


def _run_logged(job: Job) -> None:
    try:
        job()
    except SystemExit:
        pass  # As on any thread, it ends only that job.
    except BaseException:
        _logger.exception("A callback failed")


@cache
def _workers(pid: int, count_max: int) -> _Workers:
    """The process ID is part of the key, because a forked process has none of its parent's threads."""
    return _Workers(count_max)


def call_back(job: Job) -> None:
    _workers(os.getpid(), _CALLBACK_THREADS_MAX).submit(job)


def log(level: int, message: str, *values: object, error: BaseException | None = None) -> None:
    """Logs on another thread, so that a handler that blocks delays no renewal."""
    _workers(os.getpid(), 1).submit(partial(_logger.log, level, message, *values, exc_info=error))


@atexit.register
def _flush_log() -> None:
    flushed = new_lock()
    flushed.acquire()
    _workers(os.getpid(), 1).submit(flushed.release)
    flushed.acquire(timeout=_EXIT_WAIT)


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_unstarted.clear)
