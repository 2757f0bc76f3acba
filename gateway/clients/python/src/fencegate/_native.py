"""Threads of the operating system, whether gevent patches the process before this import, after it, or never."""

import atexit
import importlib
import logging
import os
import sys
from collections import deque
from collections.abc import Callable
from functools import cache, partial
from typing import Any, TypeAlias

Job: TypeAlias = Callable[[], object]

_CALLBACK_THREADS_MAX = 32
_EXIT_WAIT = 1

_logger = logging.getLogger("fencegate")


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


def run_aside(job: Job) -> None:
    """Runs a job on a new thread. If none can start, as in an exit handler, it runs on this one."""
    try:
        start_thread(job, ())
    except (RuntimeError, MemoryError):
        job()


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
        run_aside(self._run)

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
