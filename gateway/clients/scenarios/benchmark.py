"""Times a lock cycle through each package against three token-checking scripts on Redis: `benchmark.py FENCEGATE`."""

import socket
import subprocess
import sys
import tempfile
from contextlib import ExitStack, suppress
from pathlib import Path
from statistics import median
from typing import Any

import redis
from client import Client
from servers import Up, end, until

WARM_UP_CYCLES = 25_000
ROUNDS = 15
CYCLES = 500
SCRIPTS = (
    "if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', 30000) then return redis.call('INCR', KEYS[1] .. ':token') end",
    "if redis.call('GET', KEYS[1] .. ':token') ~= ARGV[1] then return redis.error_reply('STALE_TOKEN') end"
    " return redis.call('XADD', KEYS[1] .. ':log', '*', 'token', ARGV[1], 'payload', ARGV[2])",
    "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end",
)


def start_redis(directory: str, stack: ExitStack) -> dict[str, Any]:
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    options = f"--bind 127.0.0.1 --port {port} --appendonly yes --auto-aof-rewrite-percentage 0".split()
    server = subprocess.Popen(["redis-server", *options, "--save", ""], cwd=directory, stdout=subprocess.DEVNULL)
    stack.callback(end, server)

    def load() -> list[Any] | None:
        with suppress(redis.ConnectionError), redis.Redis("127.0.0.1", port) as connection:
            return [connection.script_load(script) for script in SCRIPTS]
        return None

    return {"port": port, "scripts": until(load)}


def main(fencegate: str) -> None:
    with tempfile.TemporaryDirectory(prefix="fencegate-clients-") as directory, ExitStack() as stack:
        servers = Up(fencegate, Path(directory), stack)
        peer = start_redis(directory, stack)
        for kind in ("sync", "asyncio", "node"):
            client = Client(kind)
            stack.callback(client.kill)
            client.call("connect", url=servers.url())
            for _ in range(WARM_UP_CYCLES // CYCLES):
                client.call("cycles", count=CYCLES)
            client.call("cycles", count=4 * CYCLES, **peer)
            rounds = [
                (median(client.call("cycles", count=CYCLES)), median(client.call("cycles", count=CYCLES, **peer)))
                for _ in range(ROUNDS)
            ]
            ratios = [ours / theirs for ours, theirs in rounds]
            ours, theirs = (median(times) * 1e6 for times in zip(*rounds, strict=True))
            spread = f"{min(ratios):.2f} to {max(ratios):.2f}"
            print(f"{kind}: Fencegate {ours:.0f} us, Redis {theirs:.0f} us, ratio {median(ratios):.2f} ({spread})")


if __name__ == "__main__":
    main(*sys.argv[1:])
