"""What the Python package does when memory runs out at a chosen point: `shortages.py URL NAME`."""

import asyncio
import faulthandler
import itertools
import logging
import sys
import threading
from collections.abc import Callable
from contextlib import AbstractContextManager, suppress
from queue import Queue
from typing import Any
from unittest import mock

import fencegate
import fencegate.asyncio

TTL = 2
WAIT = 60


def failing_replies() -> AbstractContextManager[Any]:
    return mock.patch("fencegate._resp.Parser.feed", side_effect=MemoryError)


def threads_that_end_before_their_first_call(url: str, name: str) -> None:
    start_thread = sys.modules["fencegate._native"].start_thread
    attempts: dict[object, int] = {}

    def start_at_second_attempt(function: Callable[[], object], arguments: tuple[object, ...]) -> None:
        attempts[function] = attempts.get(function, 0) + 1
        if attempts[function] > 1:
            start_thread(function, arguments)

    losses: Queue[fencegate.LockLost] = Queue()
    with mock.patch("fencegate._native.start_thread", start_at_second_attempt), fencegate.connect(url) as gate:
        gate.lock(f"{name}/expired", ttl=TTL, renew=False).on_lost(losses.put)
        assert "its TTL has passed" in losses.get().message
        gate.lock(name, ttl=TTL).on_lost(losses.put)
        with failing_replies():
            assert "out of memory" in losses.get().message


def leader_whose_write_is_in_doubt(url: str, name: str) -> None:
    rounds = itertools.count()
    losses: Queue[fencegate.LockLost] = Queue()

    def job(held: fencegate.HeldLock) -> int:
        if next(rounds) == 0:
            held.write("connects")
            held.on_lost(losses.put)
            with failing_replies():
                held.write("stored")
        return held.next_offset

    with fencegate.connect(url) as gate:
        assert gate.lead(name, job, ttl=2 * TTL) == 2
    assert losses.get().verdict == "IN_DOUBT"


def callback_without_a_thread_that_waits_for_a_caller(url: str, name: str) -> None:
    has_returned, is_reported = threading.Event(), threading.Event()

    def on_lost(_: fencegate.LockLost) -> None:
        has_returned.wait()
        is_reported.set()

    with fencegate.connect(url) as gate:
        gate.lock(name, ttl=TTL).on_lost(on_lost)
        no_threads = mock.patch("fencegate._native.start_thread", side_effect=RuntimeError)
        no_locks = mock.patch("fencegate._native.new_lock", side_effect=RuntimeError)
        with no_threads, no_locks, failing_replies():
            with suppress(MemoryError):
                gate.holder(name)
            has_returned.set()
            is_reported.wait()


def close_that_fails(url: str, name: str) -> None:
    gate = fencegate.connect(url)
    held = gate.lock(name, ttl=TTL)
    with failing_replies():
        gate.close()
    assert not held.is_held


def close_that_cannot_start(url: str, name: str) -> None:
    async def close_async() -> None:
        async with fencegate.asyncio.connect(url) as gate:
            held = await gate.acquire(f"{name}/asyncio", ttl=WAIT)
        assert not held.is_held

    with mock.patch("fencegate._locks.Locks.close", side_effect=MemoryError):
        with fencegate.connect(url) as gate:
            held = gate.lock(name, ttl=WAIT)
        assert not held.is_held
        asyncio.run(close_async())


def asyncio_leader_that_cannot_await_its_job(url: str, name: str) -> None:
    async def lead() -> None:
        async with fencegate.asyncio.connect(url) as gate:
            with mock.patch("asyncio.wait", side_effect=MemoryError), suppress(MemoryError):
                await gate.lead(name, lambda _: asyncio.sleep(2 * WAIT), ttl=WAIT)
            assert await gate.holder(name), "the lock was released before the job had stopped"
            assert len(asyncio.all_tasks()) == 1, "the job is still running"

    asyncio.run(lead())


def main(url: str, name: str) -> None:
    logging.disable()
    for case in (
        threads_that_end_before_their_first_call,
        leader_whose_write_is_in_doubt,
        callback_without_a_thread_that_waits_for_a_caller,
        close_that_fails,
        close_that_cannot_start,
        asyncio_leader_that_cannot_await_its_job,
    ):
        faulthandler.dump_traceback_later(WAIT, exit=True)
        case(url, f"{name}/{case.__name__}")


if __name__ == "__main__":
    main(*sys.argv[1:])
