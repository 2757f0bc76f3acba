"""The installed packages keep their locks under real application servers, while a host stops and while one dies."""

import os
import shutil
import signal
import socket
import subprocess
import sys
from collections.abc import Callable
from contextlib import ExitStack, suppress
from functools import partial
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

from client import TIMEOUT
from harness import SCENARIOS, equal
from servers import ENVIRONMENT, Hosts, Servers, until

WRITES_PER_SECOND = 5
COMMANDS = {
    "gunicorn": "gunicorn --bind fd://{socket} --timeout 0 application:wsgi",
    "gunicorn-gevent": "gunicorn --bind fd://{socket} --preload -k gevent application:wsgi",
    "uvicorn": "uvicorn --fd {socket} --lifespan off application:asgi",
    "celery": "celery -A celery_application worker -P prefork -c 2 -l info --without-mingle --without-gossip",
    "jest": "node_modules/.bin/jest holder --cacheDirectory cache",
}


class Holder:
    """An application that holds one lock and writes 0, 1, 2 and so on. When a file appears, it writes `done`."""

    def __init__(self, servers: Servers, runtime: str, name: str, url: str, stack: ExitStack) -> None:
        self._servers = servers
        self._runtime = runtime
        self._name = name
        directory = servers.directory / name
        directory.mkdir(parents=True)
        for source in ("application.py", "celery_application.py"):
            shutil.copy(Path(__file__).with_name(source), directory)
        self._stop, self._log = directory / "stop", directory / "log"
        variables = {"FENCEGATE_URL": url, "HOLDER_NAME": name, "HOLDER_STOP": str(self._stop)}
        variables |= {"HOME": str(directory), "XDG_RUNTIME_DIR": str(directory)}
        with socket.create_server(("127.0.0.1", 0)) as listener, self._log.open("w") as log:
            command = COMMANDS[runtime].format(socket=listener.fileno()).split()
            self._process = subprocess.Popen(
                command if runtime == "jest" else [sys.executable, "-m", *command],
                cwd=os.environ["JEST_PROJECT"] if runtime == "jest" else directory,
                env=ENVIRONMENT | variables,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                pass_fds=[listener.fileno()],
                start_new_session=True,
            )
            stack.push(self._end)
            self._http = HTTPConnection("127.0.0.1", listener.getsockname()[1], timeout=TIMEOUT)
            if "{socket}" in COMMANDS[runtime]:
                self._http.request("GET", "/")

    def records(self) -> Any:
        return self._servers.raw.execute_command("FG.READ", self._name, 0, "COUNT", 10_000)

    def has_written(self, count: int) -> bool:
        assert self._process.poll() is None and "Traceback" not in self._log.read_text(), f"{self._name} has failed"
        last = self._servers.raw.execute_command("FG.GET", self._name)
        return bool(last and last[0] + 1 >= count)

    def finish(self) -> None:
        """Checks that it had one token throughout, that each write is stored once, and that it ends well."""
        token = self._servers.lease(self._name, "token")
        self._stop.touch()
        if self._runtime == "jest":
            equal(self._process.wait(TIMEOUT), 0)
        elif self._runtime == "celery":
            until(lambda: " succeeded in " in self._log.read_text())
        else:
            equal(self._http.getresponse().status, 200)
        _, tokens, payloads = zip(*self.records(), strict=True)
        equal(set(map(int, tokens)), {token})
        equal(payloads, (*(b"%d" % number for number in range(len(payloads) - 1)), b"done"))
        equal(self._servers.lease(self._name, "token"), 0)

    def _end(self, failure: type[BaseException] | None, *_: object) -> None:
        with suppress(ProcessLookupError):
            os.killpg(self._process.pid, signal.SIGKILL)
        self._process.wait()
        if failure:
            print(f"The output of {self._name}:\n{self._log.read_text()}", file=sys.stderr)


def hold_through(servers: Servers, name: str, url: str, ttl: int, fault: Callable[[], None]) -> None:
    with ExitStack() as stack:
        holders = [Holder(servers, runtime, f"{name}/{runtime}", f"{url}&ttl={ttl}s", stack) for runtime in COMMANDS]
        for holder in holders:
            until(partial(holder.has_written, WRITES_PER_SECOND))
        fault()
        # These writes take longer than a lease that is no longer renewed.
        counts = [len(holder.records()) + ttl * WRITES_PER_SECOND for holder in holders]
        for holder, count in zip(holders, counts, strict=True):
            until(partial(holder.has_written, count))
        for holder in holders:
            holder.finish()
    print(f"passed: {name} under {', '.join(COMMANDS)}", flush=True)


def lose_leader(hosts: Hosts, name: str, ttl: int, signal_number: int) -> int:
    """Ends the host that leads and whose proxy all holders use, and returns it."""
    victim = hosts.leader()
    ports = hosts.ports[victim:] + hosts.ports[:victim]
    hosts.use_proxy(ports[-1])

    def fault() -> None:
        hosts.processes[victim].send_signal(signal_number)
        hosts.processes[victim].wait(TIMEOUT)

    hold_through(hosts, name, hosts.url(*ports), ttl, fault)
    SCENARIOS["killed_waiter"].run(hosts, prefix=f"{name}/")
    return victim


def run(hosts: Hosts) -> None:
    hosts.start(lose_leader(hosts, "stopped_host", 5, signal.SIGTERM))
    lose_leader(hosts, "killed_host", 30, signal.SIGKILL)
