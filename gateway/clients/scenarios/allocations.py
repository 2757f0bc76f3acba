"""Fails the Python package's allocations one by one: `allocations.py sync|asyncio|gevent URL NAME`.

No call may hang, the gate must work again, each lost lock must be reported once, and no other lock may stay taken.
"""

import asyncio
import contextlib
import faulthandler
import importlib
import inspect
import logging
import os
import sys
import threading
import time
import warnings
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from functools import partial
from types import FrameType
from typing import Any

import fencegate
import fencegate.asyncio

TTL = 2
SHORT_TTL = 0.3  # For the rounds that wait for a renewal.
WAIT = 30
PACKAGE = os.path.dirname(fencegate.__file__)
WORKLOADS = ("lock", "set", "semaphore", "renewal")
WITHOUT_ALLOCATION = {"discard", "isinstance", "len", "pop", "popleft", "release", "sleep"}
BLOCK_METHODS = {"__aenter__", "__aexit__", "__exit__", "_exit"}  # No context manager works if it cannot be called.


class Injector:
    """Raises `MemoryError` at one new call site in each round.

    In a lasting shortage, the calls after that fail too: on the caller's thread in each round, and elsewhere only once.
    """

    def __init__(self, *, is_lasting: bool) -> None:
        self.is_armed = False
        self.has_failed = False
        self._is_lasting = is_lasting
        self._seen: set[object] = set()
        self._seen_later: set[object] = set()
        self._seen_in_round: set[object] = set()
        sys.monitoring.register_callback(sys.monitoring.DEBUGGER_ID, sys.monitoring.events.CALL, self._on_call)

    def arm(self) -> None:
        self._seen_in_round.clear()
        self.has_failed, self.is_armed = False, True

    def _on_call(self, code: Any, offset: int, function: Any, argument: object) -> object:
        if not (code.co_filename.startswith(PACKAGE) and allocates(function)):
            return sys.monitoring.DISABLE
        seen = self._seen
        if self.has_failed:
            seen = self._seen_in_round if is_caller() else self._seen_later
        if self.is_armed and (site := site_of(sys._getframe(1))) and site not in seen:
            seen.add(site)
            self.has_failed, self.is_armed = True, self._is_lasting
            raise MemoryError
        return None


def allocates(function: Any) -> bool:
    """Calling a plain Python function needs no memory. The calls inside it are failed one by one."""
    if isinstance(function, partial):
        return allocates(function.func)
    name, code = getattr(function, "__name__", ""), getattr(function, "__code__", None)
    if name in BLOCK_METHODS or (name in WITHOUT_ALLOCATION and not code):
        return False
    is_plain = not (inspect.isgeneratorfunction(function) or inspect.iscoroutinefunction(function))
    return not (code and code.co_filename.startswith((PACKAGE, __file__)) and is_plain)


def is_caller() -> bool:
    return threading.get_native_id() == os.getpid()


def site_of(frame: FrameType | None) -> tuple[object, ...]:
    """On the caller's thread a site is the whole stack. Callbacks of asyncio have no site: it cannot repeat them."""
    stack = []
    while frame and frame.f_code.co_filename.startswith((PACKAGE, contextlib.__file__)):
        stack.append((frame.f_code, frame.f_lasti))
        frame = frame.f_back
    if not is_caller():
        return stack[0]
    return tuple(stack) if frame and frame.f_code.co_filename == __file__ else ()


class Sync:
    def __init__(self, url: str) -> None:
        self.gate = fencegate.Gate(url)

    async def lock(self, name: str, ttl: float) -> Any:
        return self.gate.lock(name, ttl=ttl)

    async def use(self, workload: str, name: str, handles: list[object]) -> None:
        acquires: dict[str, Callable[[], Any]] = {
            "lock": lambda: self.gate.lock(f"{name}/0", ttl=TTL),
            "set": lambda: self.gate.lock_all([f"{name}/0", f"{name}/1"], ttl=TTL),
            "semaphore": lambda: self.gate.semaphore(name, 1, ttl=TTL).acquire(),
        }
        with acquires[workload]() as held:
            handles.append(held)
            if workload == "lock":
                held.write("x")

    async def release(self, held: Any) -> None:
        held.release()

    async def sleep(self, seconds: float) -> None:
        time.sleep(seconds)  # noqa: ASYNC251


class Async:
    def __init__(self, url: str) -> None:
        self.gate = fencegate.asyncio.Gate(url)

    async def lock(self, name: str, ttl: float) -> Any:
        return await self.gate.acquire(name, ttl=ttl)

    async def use(self, workload: str, name: str, handles: list[object]) -> None:
        acquires: dict[str, Callable[[], Any]] = {
            "lock": lambda: self.gate.lock(f"{name}/0", ttl=TTL),
            "set": lambda: self.gate.lock_all([f"{name}/0", f"{name}/1"], ttl=TTL),
            "semaphore": lambda: self.gate.semaphore(name, 1, ttl=TTL).permit(),
        }
        async with acquires[workload]() as held:
            handles.append(held)
            if workload == "lock":
                await held.write("x")

    async def release(self, held: Any) -> None:
        await held.release()

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)


@dataclass
class Bystander:
    """A lock that is held while another call runs out of memory."""

    held: Any
    reports: int = 0

    def on_lost(self, _: fencegate.LockLost) -> None:
        self.reports += 1


class Sweep:
    def __init__(self, api: Sync | Async, url: str, name: str) -> None:
        self._api = api
        self._observer = fencegate.connect(url)
        self._prefix = name
        self._names: list[str] = []
        self._handles: list[object] = []  # With asyncio, a lock would otherwise end with its handle.
        self._bystanders: list[Bystander] = []

    async def run(self) -> None:
        for is_lasting in (False, True):
            injector = Injector(is_lasting=is_lasting)
            for workload in WORKLOADS:
                rounds = 0
                while await self._run_round(workload, injector):
                    rounds += 1
                assert rounds >= 5, f"only {rounds} allocations have failed in {workload}"
        faulthandler.cancel_dump_traceback_later()
        await self._api.sleep(TTL)
        for bystander in self._bystanders:
            await self._check(bystander)
        for name in self._names:
            await self._until(partial(self._is_free, name), f"{name} is still taken")

    async def _run_round(self, workload: str, injector: Injector) -> bool:
        """Returns False once the workload has run undisturbed."""
        faulthandler.dump_traceback_later(2 * WAIT, exit=True)
        name = f"{self._prefix}/{len(self._names)}"
        self._names.append(name)
        bystander = await self._add_bystander(f"{name}/bystander", SHORT_TTL if workload == "renewal" else TTL)
        injector.arm()
        try:
            if workload == "renewal":
                end = time.monotonic() + SHORT_TTL
                await self._until(lambda: injector.has_failed or time.monotonic() > end, "the clock has stopped")
            else:
                await self._api.use(workload, name, self._handles)
        except (MemoryError, fencegate.LockLost, fencegate.InDoubt):
            pass
        finally:
            injector.is_armed = False
        # A later round that loses all locks would hide one that this round has left.
        await self._until(lambda: not bystander.is_held or self._is_free(name), f"{name} is still renewed")
        return injector.has_failed or not bystander.is_held

    async def _add_bystander(self, name: str, ttl: float) -> Any:
        try:
            held = await self._api.lock(name, ttl)
        except MemoryError:  # The gate's thread had not yet noticed the last round's failure.
            held = await self._api.lock(f"{name}/again", ttl)
        self._bystanders.append(bystander := Bystander(held))
        held.on_lost(bystander.on_lost)
        return held

    async def _check(self, bystander: Bystander) -> None:
        if bystander.held.is_held:
            with contextlib.suppress(fencegate.LockLost):
                await self._api.release(bystander.held)
            return
        await self._until(lambda: bystander.reports, f"{bystander.held} is lost without a report")
        assert bystander.reports == 1, f"{bystander.held} has {bystander.reports} reports"

    def _is_free(self, name: str) -> bool:
        return not any(self._observer.holder(f"{name}/{suffix}") for suffix in ("0", "1", "~001000"))

    async def _until(self, condition: Callable[[], object], failure: str) -> None:
        end = time.monotonic() + WAIT
        while not condition():
            assert time.monotonic() < end, failure
            await self._api.sleep(0.05)


def run_without_loop(coroutine: Coroutine[Any, Any, None]) -> None:
    with contextlib.suppress(StopIteration):
        coroutine.send(None)
        raise AssertionError("the synchronous API has awaited something")


def main(kind: str, url: str, name: str) -> None:
    if kind == "gevent":
        warnings.filterwarnings("ignore", "Monkey-patching ssl")
        importlib.import_module("gevent.monkey").patch_all()
    sys.monitoring.use_tool_id(sys.monitoring.DEBUGGER_ID, "allocations")
    sys.monitoring.set_events(sys.monitoring.DEBUGGER_ID, sys.monitoring.events.CALL)
    unraisable: list[object] = []
    sys.unraisablehook = lambda report: unraisable.append(report.exc_value)
    logging.disable()
    if kind == "asyncio":
        asyncio.run(Sweep(Async(url), url, name).run())
    else:
        run_without_loop(Sweep(Sync(url), url, name).run())
    assert not unraisable, unraisable


if __name__ == "__main__":
    main(*sys.argv[1:])
