"""Runs the scenarios' operations with the installed Python package: `driver.py sync|asyncio|gevent`. See client.py."""

import asyncio
import atexit
import gc
import importlib
import json
import os
import signal
import sys
import threading
import time
import warnings
from collections.abc import Awaitable, Callable, Iterable
from concurrent import futures
from contextlib import suppress
from typing import Any

import fencegate
import fencegate.asyncio

PAYLOAD = bytes(64)
blocking_sleep = time.sleep  # gevent replaces it later.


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


def loss_reporter(name: str) -> Callable[[fencegate.LockLost], None]:
    return lambda loss: report({"id": f"lost {name}", "result": loss.verdict})


def report_page(prefix: str, page: fencegate.FeedPage) -> None:
    records = [[record.kind, record.name, record.offset, record.payload.decode()] for record in page.records]
    report({"id": f"page {prefix}", "result": records})


def describe(holder: fencegate.Holder | None, waiters: list[fencegate.Waiter]) -> list[Any]:
    assert holder
    waits = [(waiter.label, waiter.principal, waiter.waited) for waiter in waiters if waiter.is_connected]
    return [(holder.label, holder.principal, holder.age), *waits]


def check_own(holder: fencegate.Holder | None) -> None:
    assert holder and holder.label.endswith(f":{os.getpid()}"), holder


def names_below(name: str, count: int) -> list[str]:
    return [f"{name}/{index}" for index in range(count)]


def on_threads(function: Callable[[Any], Any], arguments: list[Any]) -> list[Any]:
    if gevent := sys.modules.get("gevent"):
        greenlets = [gevent.spawn(function, argument) for argument in arguments]
        return [greenlet.get() for greenlet in greenlets]
    with futures.ThreadPoolExecutor(len(arguments)) as threads:
        return list(threads.map(function, arguments))


class Sync:
    def __init__(self) -> None:
        self.locks: dict[str, fencegate.HeldLock] = {}
        self.sets: dict[str, fencegate.LockSet] = {}
        self.finished = threading.Event()

    def connect(self, url: str) -> None:
        self.gate = fencegate.connect(url)

    def create(self, url: str) -> None:
        self.gate = fencegate.Gate(url)

    def lock(self, name: str, **options: Any) -> str:
        held = self.locks[name] = self.gate.lock(name, **options)
        held.on_lost(loss_reporter(name))
        return str(held.token)

    def permit(self, name: str, permits: int, ttl: float | None = None, timeout: float | None = None) -> int:
        permit = self.gate.semaphore(name, permits, ttl=ttl).acquire(timeout=timeout)
        permit.on_lost(loss_reporter(permit.name))
        self.locks[permit.name] = permit
        return permit.slot

    def change_permits(self, name: str, permits: int, timeout: float | None = None) -> None:
        self.gate.semaphore(name, permits).change_permits(timeout=timeout)

    def share(self, name: str, permits: int, tasks: int) -> list[tuple[float, float]]:
        semaphore = self.gate.semaphore(name, permits)

        def job(_: int) -> tuple[float, float]:
            with semaphore.acquire() as permit:
                start = time.monotonic()
                self._increment(permit)
                return start, time.monotonic()

        return on_threads(job, list(range(tasks)))

    def lock_all(self, name: str, names: list[str], **options: Any) -> tuple[str, ...]:
        locks = self.sets[name] = self.gate.lock_all(names, **options)
        locks.on_lost(loss_reporter(name))
        return locks.names

    def nest(self, name: str, inner: str) -> None:
        acquires: dict[str, Callable[[], object]] = {
            "lock": lambda: self.gate.lock(f"{name}/0"),
            "set": lambda: self.gate.lock_all([name, f"{name}/0"]),
            "permit": self.gate.semaphore(name, 2).acquire,
            "change": self.gate.semaphore(name, 1).change_permits,
        }
        with self.gate.semaphore(name, 2).acquire(), self.gate.semaphore(name, 2).acquire():
            acquires[inner]()

    def leases(self, name: str) -> list[str]:
        return list(self.gate.leases(name))

    def write_member(self, name: str, member: str, payload: str) -> int:
        return self.sets[name][member].write(payload)

    def holds_all(self, name: str) -> bool:
        return self.sets[name].is_held

    def release_all(self, name: str) -> None:
        self.sets[name].release()

    def count_all(self, names: list[str], tasks: int) -> None:
        def job(_: int) -> None:
            with self.gate.lock_all(names) as locks:
                for name in locks:
                    self._increment(locks[name])

        on_threads(job, list(range(tasks)))

    def _increment(self, held: fencegate.HeldLock) -> int:
        return held.write(str(int(self.gate.last(held.name) or 0) + 1))

    def write(self, name: str, payloads: list[str], if_next: int | None = None) -> int:
        return self.locks[name].write(*payloads, if_next=if_next)

    def write_each(self, name: str, payloads: list[str]) -> list[int | str]:
        def write(payload: str) -> int | str:
            try:
                return self.locks[name].write(payload)
            except fencegate.FencegateError as error:
                return kind_of(error)

        return on_threads(write, payloads)

    def send(self, name: str, payloads: list[str]) -> None:
        for payload in payloads:
            self.locks[name].send(payload)

    def flush(self, name: str) -> None:
        self.locks[name].flush()

    def trim(self, name: str, before: int) -> None:
        self.locks[name].trim(before)

    def delete(self, name: str) -> None:
        self.locks[name].delete()

    def extend(self, name: str, ttl: float) -> None:
        self.locks[name].extend(ttl)

    def close_on_loss(self, name: str) -> None:
        def close(_: fencegate.LockLost) -> None:
            self.gate.close()
            report({"id": f"closed {name}", "result": None})

        self.locks[name].on_lost(close)

    def finish(self, name: str) -> None:
        self.finished.set()

    def is_held(self, name: str) -> bool:
        return self.locks[name].is_held

    def release(self, name: str, wait: bool = True) -> None:
        self.locks[name].release(wait=wait)

    def read(self, name: str, bookmark: str = "start") -> list[Any]:
        return [[record.offset, record.payload.decode(), record.bookmark] for record in self.gate.read(name, bookmark)]

    def follow(self, name: str, bookmark: str) -> None:
        for record in self.gate.follow(name, bookmark):
            report({"id": f"record {name}", "result": record.payload.decode()})

    def bookmark(self, name: str) -> str:
        return self.gate.bookmark(name)

    def feed(self, name: str, bookmark: str) -> None:
        for page in self.gate.feed(name, bookmark):
            report_page(name, page)

    def feed_bookmark(self, name: str) -> str:
        return self.gate.feed_bookmark(name)

    def last(self, name: str) -> str | None:
        return None if (payload := self.gate.last(name)) is None else payload.decode()

    def holder(self, name: str) -> str | None:
        return str(holder.token) if (holder := self.gate.holder(name)) else None

    def inspect(self, name: str) -> list[Any]:
        return describe(self.gate.holder(name), self.gate.waiters(name))

    def lead(self, name: str, ttl: float, stubborn: bool = False, closes: bool = False) -> None:
        def job(held: fencegate.HeldLock) -> None:
            report({"id": f"elected {name}", "result": str(held.token)})
            if closes:
                self.gate.close()
            while held.is_held:
                time.sleep(0.05)
            if stubborn:
                report({"id": f"stopping {name}", "result": None})
                self.finished.wait()

        self.gate.lead(name, job, ttl=ttl)

    def count(self, name: str, tasks: int) -> list[int]:
        def increment(_: int) -> int:
            with self.gate.lock(name) as held:
                return self._increment(held)

        return on_threads(increment, list(range(tasks)))

    def burst(self, name: str, tasks: int, timeout: float | None = None) -> int:
        def write(each: str) -> None:
            with self.gate.lock(each, timeout=timeout) as held:
                held.write("x")

        return len(on_threads(write, names_below(name, tasks)))

    def lock_many(self, name: str, tasks: int) -> None:
        self.many = on_threads(self.gate.lock, names_below(name, tasks))

    def release_many(self, name: str) -> None:
        on_threads(fencegate.HeldLock.release, self.many)

    def follow_many(self, name: str, tasks: int) -> int:
        return len(on_threads(lambda each: next(self.gate.follow(each)), names_below(name, tasks)))

    def drop_gates(self, name: str, url: str, count: int) -> None:
        for _ in range(count):
            with fencegate.connect(url).lock(name) as held:
                held.write("the lock outlives its gate")
        gc.collect()

    def alias(self, name: str) -> None:
        sockets: Any = sys.modules["_socket"]
        resolve = sockets.getaddrinfo
        sockets.getaddrinfo = lambda host, *rest: resolve("127.0.0.1" if host == name else host, *rest)

    def work(self, name: str) -> None:
        with self.locks.get(name) or self.gate.lock(name, ttl=3600):
            report({"id": f"working {name}", "result": None})
            self.finished.wait()

    def close_at_exit(self) -> None:
        atexit.register(self.gate.close)

    def block(self, seconds: float) -> None:
        blocking_sleep(seconds)

    def fork(self, name: str) -> list[str]:
        gate, held = self.gate, self.locks[name]

        def lock_another() -> None:
            with gate.lock(f"{name}/child") as child:
                check_own(gate.holder(child.name))

        steps: list[Callable[[], object]] = [
            lambda: gate.lock(name, timeout=0),
            lock_another,
            lambda: held.write("child"),
            held.release,
            gate.close,
        ]
        return in_child(steps)

    def cycles(self, count: int, port: int = 0, scripts: tuple[str, ...] = ()) -> list[float]:
        times = []
        with importlib.import_module("redis").Redis(port=port) as peer:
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
        with suppress(TypeError):
            self.gate.lock(name, timeout="5")  # type: ignore[arg-type]
            return False
        with suppress(TypeError):
            self.gate.lock_all(name, timeout=0)
            return False
        return True

    def close(self) -> None:
        self.gate.close()


class Async:
    def __init__(self) -> None:
        self.locks: dict[str, fencegate.asyncio.HeldLock] = {}
        self.sets: dict[str, fencegate.asyncio.LockSet] = {}
        self.finished = asyncio.Event()

    async def connect(self, url: str) -> None:
        self.context = fencegate.asyncio.connect(url)
        self.gate = await self.context.__aenter__()

    async def create(self, url: str) -> None:
        self.gate = fencegate.asyncio.Gate(url)

    async def lock(self, name: str, **options: Any) -> str:
        held = self.locks[name] = await self.gate.acquire(name, **options)

        async def on_lost(loss: fencegate.LockLost) -> None:
            report({"id": f"lost {name}", "result": loss.verdict})

        held.on_lost(on_lost)
        return str(held.token)

    async def permit(self, name: str, permits: int, ttl: float | None = None, timeout: float | None = None) -> int:
        permit = await self.gate.semaphore(name, permits, ttl=ttl).acquire(timeout=timeout)
        permit.on_lost(loss_reporter(permit.name))
        self.locks[permit.name] = permit
        return permit.slot

    async def change_permits(self, name: str, permits: int, timeout: float | None = None) -> None:
        await self.gate.semaphore(name, permits).change_permits(timeout=timeout)

    async def share(self, name: str, permits: int, tasks: int) -> list[tuple[float, float]]:
        semaphore = self.gate.semaphore(name, permits)

        async def job() -> tuple[float, float]:
            async with semaphore.permit() as permit:
                start = time.monotonic()
                await self._increment(permit)
                return start, time.monotonic()

        return await asyncio.gather(*(job() for _ in range(tasks)))

    async def lock_all(self, name: str, names: list[str], **options: Any) -> tuple[str, ...]:
        locks = self.sets[name] = await self.gate.acquire_all(names, **options)
        locks.on_lost(loss_reporter(name))
        return locks.names

    async def nest(self, name: str, inner: str) -> None:
        acquires: dict[str, Callable[[], Awaitable[object]]] = {
            "lock": lambda: self.gate.acquire(f"{name}/0"),
            "set": lambda: self.gate.acquire_all([name, f"{name}/0"]),
            "permit": self.gate.semaphore(name, 2).acquire,
            "change": self.gate.semaphore(name, 1).change_permits,
        }
        async with self.gate.semaphore(name, 2).permit(), self.gate.semaphore(name, 2).permit():
            await acquires[inner]()

    async def leases(self, name: str) -> list[str]:
        return list(await self.gate.leases(name))

    async def write_member(self, name: str, member: str, payload: str) -> int:
        return await self.sets[name][member].write(payload)

    async def holds_all(self, name: str) -> bool:
        return self.sets[name].is_held

    async def release_all(self, name: str) -> None:
        await self.sets[name].release()

    async def count_all(self, names: list[str], tasks: int) -> None:
        async def job() -> None:
            async with self.gate.lock_all(names) as locks:
                for name in locks:
                    await self._increment(locks[name])

        await asyncio.gather(*(job() for _ in range(tasks)))

    async def _increment(self, held: fencegate.asyncio.HeldLock) -> int:
        return await held.write(str(int(await self.gate.last(held.name) or 0) + 1))

    async def write(self, name: str, payloads: list[str], if_next: int | None = None) -> int:
        return await self.locks[name].write(*payloads, if_next=if_next)

    async def write_each(self, name: str, payloads: list[str]) -> list[int | str]:
        outcomes = await asyncio.gather(*map(self.locks[name].write, payloads), return_exceptions=True)
        return [outcome if isinstance(outcome, int) else kind_of(outcome) for outcome in outcomes]

    async def send(self, name: str, payloads: list[str]) -> None:
        for payload in payloads:
            await self.locks[name].send(payload)

    async def flush(self, name: str) -> None:
        await self.locks[name].flush()

    async def trim(self, name: str, before: int) -> None:
        await self.locks[name].trim(before)

    async def delete(self, name: str) -> None:
        await self.locks[name].delete()

    async def extend(self, name: str, ttl: float) -> None:
        await self.locks[name].extend(ttl)

    async def close_on_loss(self, name: str) -> None:
        async def close(_: fencegate.LockLost) -> None:
            await self.gate.close()
            report({"id": f"closed {name}", "result": None})

        self.locks[name].on_lost(close)

    async def finish(self, name: str) -> None:
        self.finished.set()

    async def is_held(self, name: str) -> bool:
        return self.locks[name].is_held

    async def release(self, name: str, wait: bool = True) -> None:
        await self.locks[name].release(wait=wait)

    async def read(self, name: str, bookmark: str = "start") -> list[Any]:
        records = self.gate.read(name, bookmark)
        return [[record.offset, record.payload.decode(), record.bookmark] async for record in records]

    async def follow(self, name: str, bookmark: str) -> None:
        async for record in self.gate.follow(name, bookmark):
            report({"id": f"record {name}", "result": record.payload.decode()})

    async def bookmark(self, name: str) -> str:
        return await self.gate.bookmark(name)

    async def feed(self, name: str, bookmark: str) -> None:
        async for page in self.gate.feed(name, bookmark):
            report_page(name, page)

    async def feed_bookmark(self, name: str) -> str:
        return await self.gate.feed_bookmark(name)

    async def last(self, name: str) -> str | None:
        return None if (payload := await self.gate.last(name)) is None else payload.decode()

    async def holder(self, name: str) -> str | None:
        return str(holder.token) if (holder := await self.gate.holder(name)) else None

    async def inspect(self, name: str) -> list[Any]:
        return describe(await self.gate.holder(name), await self.gate.waiters(name))

    async def lead(self, name: str, ttl: float, stubborn: bool = False, closes: bool = False) -> None:
        async def job(held: fencegate.asyncio.HeldLock) -> None:
            report({"id": f"elected {name}", "result": str(held.token)})
            try:
                if closes:
                    await self.gate.close()
                await asyncio.Event().wait()
            finally:
                if stubborn:
                    report({"id": f"stopping {name}", "result": None})
                    await self.finished.wait()

        await self.gate.lead(name, job, ttl=ttl)

    async def count(self, name: str, tasks: int) -> list[int]:
        async def increment() -> int:
            async with self.gate.lock(name) as held:
                return await self._increment(held)

        return await asyncio.gather(*(increment() for _ in range(tasks)))

    async def count_on_loops(self, name: str, loops: int) -> list[int]:
        counts = await asyncio.gather(*(asyncio.to_thread(asyncio.run, self.count(name, 2)) for _ in range(loops)))
        return [offset for offsets in counts for offset in offsets]

    async def burst(self, name: str, tasks: int, timeout: float | None = None) -> int:
        async def write(each: str) -> None:
            async with self.gate.lock(each, timeout=timeout) as held:
                await held.write("x")

        return len(await asyncio.gather(*map(write, names_below(name, tasks))))

    async def lock_many(self, name: str, tasks: int) -> None:
        self.many = await asyncio.gather(*map(self.gate.acquire, names_below(name, tasks)))

    async def release_many(self, name: str) -> None:
        await asyncio.gather(*(held.release() for held in self.many))

    async def follow_many(self, name: str, tasks: int) -> int:
        return len(await asyncio.gather(*(anext(self.gate.follow(each)) for each in names_below(name, tasks))))

    async def drop_gates(self, name: str, url: str, count: int) -> None:
        for _ in range(count):
            async with await fencegate.asyncio.Gate(url).acquire(name) as held:
                await held.write("the lock outlives its gate")
        gc.collect()

    async def work(self, name: str) -> None:
        async with self.locks.get(name) or self.gate.lock(name, ttl=3600):
            report({"id": f"working {name}", "result": None})
            await self.finished.wait()

    async def block(self, seconds: float) -> None:
        blocking_sleep(seconds)

    async def fork(self, name: str) -> list[str]:
        gate, held = self.gate, self.locks[name]

        async def lock_another() -> None:
            async with gate.lock(f"{name}/child") as child:
                check_own(await gate.holder(child.name))

        def on_new_loop(step: Callable[[], Any]) -> Callable[[], object]:
            return lambda: asyncio.run(step())

        steps = [lambda: gate.acquire(name, timeout=0), lock_another, lambda: held.write("child")]
        return in_child([on_new_loop(step) for step in (*steps, held.release, gate.close)])

    async def cycles(self, count: int, port: int = 0, scripts: tuple[str, ...] = ()) -> list[float]:
        times = []
        peer = importlib.import_module("redis.asyncio").Redis(port=port)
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
        await self.gate.close()


def serve_sync(lines: Iterable[str]) -> None:
    operations = Sync()

    def run(request: dict[str, Any]) -> None:
        key = request.pop("id")
        try:
            report({"id": key, "result": getattr(operations, request.pop("op"))(**request)})
        except (Exception, KeyboardInterrupt) as error:
            report({"id": key, "error": kind_of(error), "message": str(error)})

    signal.signal(signal.SIGINT, signal.default_int_handler)
    for request in map(json.loads, lines):
        delay = request.pop("cancel_after", None)
        if delay and "gevent" in sys.modules:
            with sys.modules["gevent"].Timeout(delay, KeyboardInterrupt):
                run(request)
        elif delay:  # Only the main thread can be interrupted.
            threading.Timer(delay, signal.pthread_kill, [threading.get_ident(), signal.SIGINT]).start()
            run(request)
        else:
            threading.Thread(target=run, args=(request,), daemon=True).start()


async def serve_async() -> None:
    operations = Async()
    tasks: list[Awaitable[None]] = []

    async def run(request: dict[str, Any]) -> None:
        key = request.pop("id")
        try:
            delay = request.pop("cancel_after", None)
            result = await asyncio.wait_for(getattr(operations, request.pop("op"))(**request), delay)
            report({"id": key, "result": result})
        except Exception as error:
            report({"id": key, "error": kind_of(error), "message": str(error)})

    while line := await asyncio.to_thread(sys.stdin.readline):
        tasks.append(asyncio.create_task(run(json.loads(line))))


if __name__ == "__main__":
    if sys.argv[1] == "asyncio":
        asyncio.run(serve_async())
    elif sys.argv[1] == "gevent":
        # The package is already imported, as with `gunicorn --preload`.
        warnings.filterwarnings("ignore", "Monkey-patching ssl")
        importlib.import_module("gevent.monkey").patch_all()
        serve_sync(importlib.import_module("gevent.fileobject").FileObjectPosix(0, "r"))
    else:
        serve_sync(sys.stdin)
