"""Runs the scenarios' operations with the installed Python package: `driver.py sync|asyncio`. See client.py."""

import asyncio
import json
import os
import signal
import sys
import threading
import time
from collections.abc import Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

import redis
import redis.asyncio

import fencegate
import fencegate.asyncio

PAYLOAD = bytes(64)


def report(message: dict[str, Any]) -> None:
    os.write(1, json.dumps(message).encode() + b"\n")


def kind_of(error: BaseException) -> str:
    if isinstance(error, KeyboardInterrupt | asyncio.TimeoutError):
        return "Cancelled"
    return type(error).__name__ if isinstance(error, fencegate.FencegateError) else "Other"


def in_child(steps: list[Callable[[], object]]) -> list[str]:
    """Runs the steps in a forked process, and returns their outcomes."""
    output, sink = os.pipe()
    if pid := os.fork():
        os.waitpid(pid, 0)
        return os.read(output, 4096).decode().split()
    for step in steps:
        try:
            step()
            os.write(sink, b"ok ")
        except Exception as error:
            os.write(sink, f"{kind_of(error)} ".encode())
    os._exit(0)


class Sync:
    def __init__(self) -> None:
        self.locks: dict[str, fencegate.HeldLock] = {}

    def connect(self, url: str) -> None:
        self.gate = fencegate.connect(url)

    def lock(self, name: str, cancel_after: float = 0, **options: float) -> str:
        if cancel_after:
            threading.Timer(cancel_after, signal.pthread_kill, [threading.get_ident(), signal.SIGINT]).start()
        held = self.locks[name] = self.gate.lock(name, **options)
        held.on_lost(lambda loss: report({"id": f"lost {name}", "result": loss.verdict}))
        return str(held.token)

    def write(self, name: str, payloads: list[str], if_next: int | None = None) -> int:
        return self.locks[name].write(*payloads, if_next=if_next)

    def is_held(self, name: str) -> bool:
        return self.locks[name].is_held

    def release(self, name: str) -> None:
        self.locks[name].release()

    def read(self, name: str, bookmark: str = "start") -> list[Any]:
        return [[record.offset, record.payload.decode(), record.bookmark] for record in self.gate.read(name, bookmark)]

    def follow(self, name: str, bookmark: str) -> None:
        for record in self.gate.follow(name, bookmark):
            report({"id": f"record {name}", "result": record.payload.decode()})

    def bookmark(self, name: str) -> str:
        return self.gate.bookmark(name)

    def last(self, name: str) -> str | None:
        return None if (payload := self.gate.last(name)) is None else payload.decode()

    def holder(self, name: str) -> str | None:
        return str(holder.token) if (holder := self.gate.holder(name)) else None

    def lead(self, name: str, ttl: float) -> None:
        def job(held: fencegate.HeldLock) -> None:
            report({"id": f"elected {name}", "result": str(held.token)})
            while held.is_held:
                time.sleep(0.05)

        self.gate.lead(name, job, ttl=ttl)

    def count(self, name: str, tasks: int) -> list[int]:
        def increment(_: int) -> int:
            with self.gate.lock(name) as held:
                return held.write(str(int(self.gate.last(name) or 0) + 1))

        with ThreadPoolExecutor(tasks) as threads:
            return list(threads.map(increment, range(tasks)))

    def block(self, seconds: float) -> None:
        time.sleep(seconds)

    def fork(self, name: str) -> list[str]:
        gate, held = self.gate, self.locks[name]
        steps: list[Callable[[], object]] = [
            lambda: gate.lock(name, timeout=0),
            lambda: gate.lock(f"{name}/child").release(),
            lambda: held.write("child"),
            held.release,
            gate.close,
        ]
        return in_child(steps)

    def cycles(self, count: int, port: int = 0, scripts: tuple[str, ...] = ()) -> list[float]:
        times = []
        with redis.Redis(port=port) as peer:
            for _ in range(count):
                start = time.perf_counter()
                if port:
                    token: Any = peer.evalsha(scripts[0], 1, "cycle", "owner")
                    peer.evalsha(scripts[1], 1, "cycle", token, PAYLOAD)
                    peer.evalsha(scripts[2], 1, "cycle", "owner")
                else:
                    with self.gate.lock("cycle") as held:
                        held.write(PAYLOAD)
                times.append(time.perf_counter() - start)
        return times

    def misuse(self, name: str) -> bool:
        released = self.gate.lock(f"{name}/released")
        released.release()
        with suppress(RuntimeError), released:
            return False
        with suppress(TypeError):
            self.locks[name].on_lost(asyncio.sleep)  # type: ignore[arg-type]
            return False
        return True

    def close(self) -> None:
        self.gate.close()


class Async:
    def __init__(self) -> None:
        self.locks: dict[str, fencegate.asyncio.HeldLock] = {}

    async def connect(self, url: str) -> None:
        self.context = fencegate.asyncio.connect(url)
        self.gate = await self.context.__aenter__()

    async def lock(self, name: str, cancel_after: float | None = None, **options: float) -> str:
        held = self.locks[name] = await asyncio.wait_for(self.gate.acquire(name, **options), cancel_after)

        async def on_lost(loss: fencegate.LockLost) -> None:
            report({"id": f"lost {name}", "result": loss.verdict})

        held.on_lost(on_lost)
        return str(held.token)

    async def write(self, name: str, payloads: list[str], if_next: int | None = None) -> int:
        return await self.locks[name].write(*payloads, if_next=if_next)

    async def is_held(self, name: str) -> bool:
        return self.locks[name].is_held

    async def release(self, name: str) -> None:
        await self.locks[name].release()

    async def read(self, name: str, bookmark: str = "start") -> list[Any]:
        records = self.gate.read(name, bookmark)
        return [[record.offset, record.payload.decode(), record.bookmark] async for record in records]

    async def follow(self, name: str, bookmark: str) -> None:
        async for record in self.gate.follow(name, bookmark):
            report({"id": f"record {name}", "result": record.payload.decode()})

    async def bookmark(self, name: str) -> str:
        return await self.gate.bookmark(name)

    async def last(self, name: str) -> str | None:
        return None if (payload := await self.gate.last(name)) is None else payload.decode()

    async def holder(self, name: str) -> str | None:
        return str(holder.token) if (holder := await self.gate.holder(name)) else None

    async def lead(self, name: str, ttl: float) -> None:
        async def job(held: fencegate.asyncio.HeldLock) -> None:
            report({"id": f"elected {name}", "result": str(held.token)})
            await asyncio.Event().wait()

        await self.gate.lead(name, job, ttl=ttl)

    async def count(self, name: str, tasks: int) -> list[int]:
        async def increment() -> int:
            async with self.gate.lock(name) as held:
                return await held.write(str(int(await self.gate.last(name) or 0) + 1))

        return await asyncio.gather(*(increment() for _ in range(tasks)))

    async def block(self, seconds: float) -> None:
        time.sleep(seconds)  # noqa: ASYNC251

    async def fork(self, name: str) -> list[str]:
        gate, held = self.gate, self.locks[name]

        async def lock_another() -> None:
            await (await gate.acquire(f"{name}/child")).release()

        def on_new_loop(step: Callable[[], Any]) -> Callable[[], object]:
            return lambda: asyncio.run(step())

        steps = [lambda: gate.acquire(name, timeout=0), lock_another, lambda: held.write("child")]
        return in_child([on_new_loop(step) for step in (*steps, held.release, gate.close)])

    async def cycles(self, count: int, port: int = 0, scripts: tuple[str, ...] = ()) -> list[float]:
        times = []
        peer: Any = redis.asyncio.Redis(port=port)
        for _ in range(count):
            start = time.perf_counter()
            if port:
                token = await peer.evalsha(scripts[0], 1, "cycle", "owner")
                await peer.evalsha(scripts[1], 1, "cycle", token, PAYLOAD)
                await peer.evalsha(scripts[2], 1, "cycle", "owner")
            else:
                async with self.gate.lock("cycle") as held:
                    await held.write(PAYLOAD)
            times.append(time.perf_counter() - start)
        await peer.connection_pool.disconnect()
        return times

    async def misuse(self, name: str) -> bool:
        released = await self.gate.acquire(f"{name}/released")
        await released.release()
        with suppress(RuntimeError):
            async with released:
                return False
        return True

    async def close(self) -> None:
        await self.context.__aexit__(None, None, None)


def serve_sync() -> None:
    operations = Sync()

    def run(request: dict[str, Any]) -> None:
        key = request.pop("id")
        try:
            report({"id": key, "result": getattr(operations, request.pop("op"))(**request)})
        except (Exception, KeyboardInterrupt) as error:
            report({"id": key, "error": kind_of(error), "message": str(error)})

    signal.signal(signal.SIGINT, signal.default_int_handler)
    for request in map(json.loads, sys.stdin):
        if "cancel_after" in request:  # Only the main thread can be interrupted.
            run(request)
        else:
            threading.Thread(target=run, args=(request,), daemon=True).start()


async def serve_async() -> None:
    operations = Async()
    tasks: list[Awaitable[None]] = []

    async def run(request: dict[str, Any]) -> None:
        key = request.pop("id")
        try:
            report({"id": key, "result": await getattr(operations, request.pop("op"))(**request)})
        except Exception as error:
            report({"id": key, "error": kind_of(error), "message": str(error)})

    while line := await asyncio.to_thread(sys.stdin.readline):
        tasks.append(asyncio.create_task(run(json.loads(line))))


if __name__ == "__main__":
    serve_sync() if sys.argv[1] == "sync" else asyncio.run(serve_async())
