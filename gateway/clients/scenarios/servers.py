"""The packaged servers, with logins required: one `fencegate up`, or three hosts with TLS."""

import itertools
import json
import os
import random
import re
import socket
import subprocess
import time
from abc import ABC, abstractmethod
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, TypeAlias, TypeVar

import redis
from client import TIMEOUT

T = TypeVar("T")
Process: TypeAlias = "subprocess.Popen[bytes]"

START_TIMEOUT = 240
ENVIRONMENT = {key: value for key, value in os.environ.items() if not key.startswith("FENCEGATE_")}


def until(condition: Callable[[], T | None], timeout: float = TIMEOUT) -> T:
    deadline = time.monotonic() + timeout
    while not (value := condition()):
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.05)
    return value


def end(process: "subprocess.Popen[Any]") -> None:
    process.terminate()
    with suppress(subprocess.TimeoutExpired):
        process.wait(20)
    process.kill()
    process.wait()


def free_ports(count: int) -> int:
    """Returns the first of some ports in a row, below those that the kernel assigns."""
    while True:
        first = random.randrange(20_000, 30_000)
        with suppress(OSError), ExitStack() as sockets:
            for port, kind in itertools.product(range(first, first + count), (socket.SOCK_STREAM, socket.SOCK_DGRAM)):
                sockets.enter_context(socket.socket(type=kind)).bind(("127.0.0.1", port))
            return first


class Servers(ABC):
    """The stack ends every process."""

    has_tls: bool
    principal: str
    secret: str
    port: int
    raw: Any
    operator: list[str]  # The options with which a command finds the servers, and logs in as their operator.

    def __init__(self, fencegate: str, directory: Path, stack: ExitStack) -> None:
        self.directory = directory
        self.login = directory / "app.login"
        self.certificate, self.key = directory / "tls.crt", directory / "tls.key"
        self.tls_settings = (f"proxy.tls.certificate={self.certificate}", f"proxy.tls.key={self.key}")
        self._fencegate = fencegate
        self._stack = stack
        self._logs: dict[Process, Path] = {}
        self._environment = ENVIRONMENT | {
            "FENCEGATE_CACHE": str(directory / "cache"),
            "XDG_STATE_HOME": str(directory / "state"),
        }
        # A killed process cannot remove its shared memory.
        self._memory = stack.enter_context(TemporaryDirectory(prefix="fencegate-clients-", dir="/dev/shm"))
        request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -addext"
        files = ["-out", str(self.certificate), "-keyout", str(self.key)]
        command = ["openssl", *request.split(), "subjectAltName=IP:127.0.0.1,DNS:shop_locks", *files]
        subprocess.run(command, check=True, capture_output=True)

    def command(self, *words: str, stdin: str = "") -> str:
        command = [self._fencegate, *words]
        return subprocess.check_output(command, input=stdin, text=True, env=self._environment, timeout=TIMEOUT)

    def spawn(self, command: str, *words: str) -> "subprocess.Popen[str]":
        """Starts a command that uses the proxy, with pipes as its input and output."""
        pipes: dict[str, Any] = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
        line = [self._fencegate, command, f"--url={self.url()}", *words]
        process = subprocess.Popen(line, env=self._environment, **pipes)
        self._stack.callback(end, process)
        return process

    def url(self, *ports: int) -> str:
        return f"{self.anonymous_url(*ports)}&credentials={self.login}"

    def anonymous_url(self, *ports: int) -> str:
        hosts = ",".join(f"127.0.0.1:{port}" for port in ports or [self.port])
        if self.has_tls:
            return f"fencegate+tls://{hosts}?order=listed&ca={self.certificate}"
        return f"fencegate+tcp://{hosts}?order=listed"

    def use_proxy(self, port: int) -> None:
        self.port = port
        tls: dict[str, Any] = {"ssl": self.has_tls, "ssl_ca_certs": str(self.certificate)}
        self.raw = redis.Redis("127.0.0.1", port, username=self.principal, password=self.secret, protocol=2, **tls)
        self._stack.callback(self.raw.close)
        self.raw.ping()  # The first login is slow.

    def lease(self, name: str, field: str) -> int:
        """Returns a number from `FG.HOLDER`, or 0 if the lock is free."""
        reply = self.raw.execute_command("FG.HOLDER", name)
        return int(reply[reply.index(field.encode()) + 1]) if reply else 0

    def start_proxy(self, *settings: str) -> tuple[Process, int]:
        process = self._start(self._proxy_command(), "proxy.listen=127.0.0.1:0", "proxy.login.required=true", *settings)
        return process, self._await_port(process)

    def start_other(self, stack: ExitStack, *settings: str) -> "Servers":
        """Starts a separate deployment on one host."""
        return Up(self._fencegate, Path(stack.enter_context(TemporaryDirectory(dir=self.directory))), stack, *settings)

    @abstractmethod
    def verify_journal(self) -> None: ...

    @abstractmethod
    def _proxy_command(self) -> list[str]: ...

    def _start(self, words: list[str], *settings: str) -> Process:
        log = self.directory / f"{words[0]}-{len(self._logs)}.log"
        options = [f"--set={setting}" for setting in (*settings, f"memory.directory={self._memory}")]
        with log.open("w") as output:
            streams: dict[str, Any] = {"stdin": subprocess.DEVNULL, "stdout": output, "stderr": output}
            process: Process = subprocess.Popen([self._fencegate, *words, *options], env=self._environment, **streams)
        self._logs[process] = log
        self._stack.callback(end, process)
        return process

    def _await_line(self, process: Process, pattern: str) -> re.Match[str]:
        def line() -> re.Match[str] | None:
            assert process.poll() is None, self._logs[process].read_text()
            return re.search(pattern, self._logs[process].read_text(), re.MULTILINE)

        return until(line, START_TIMEOUT)

    def _await_port(self, process: Process) -> int:
        return int(self._await_line(process, r"^READY .*proxy\.listen=127\.0\.0\.1:(\d+)\s")[1])


class Up(Servers):
    has_tls = False
    principal = "alice"
    secret = "a secret: with @ and %"

    def __init__(self, fencegate: str, directory: Path, stack: ExitStack, *settings: str) -> None:
        super().__init__(fencegate, directory, stack)
        self._data = directory / "data"
        self.operator = [f"--dir={self._data}", f"--set=client.credentials.file={self.login}"]
        users = directory / "users"
        self.command("credentials", str(users), "add", self.principal, "--stdin", stdin=self.secret)
        self.login.write_text(f"# A comment\r\n{self.principal}:{self.secret}\r\n")
        self.login.chmod(0o600)
        process = self._start(
            ["up", f"--dir={self._data}"],
            f"sequencer.credentials.file={users}",
            f"gateway.credentials.file={users}",
            f"sequencer.operator={self.principal}",
            "proxy.listen=127.0.0.1:0",
            "proxy.login.required=true",
            *settings,
        )
        self.use_proxy(self._await_port(process))

    def verify_journal(self) -> None:
        self.command("audit", str(self._data), "--verify")

    def _proxy_command(self) -> list[str]:
        return ["proxy", f"--dir={self._data}"]


class Hosts(Servers):
    """Three hosts of `fencegate server`, with default settings."""

    has_tls = True

    def __init__(self, fencegate: str, directory: Path, stack: ExitStack) -> None:
        super().__init__(fencegate, directory, stack)
        first = free_ports(48)
        self.ports = [first + 20 + host for host in range(3)]
        self.processes: dict[int, Process] = {}
        members = ",".join(f"127.0.0.1:{first + 6 * host}" for host in range(3))
        secret, config = directory / "cluster.secret", directory / "cluster.properties"
        config.write_text(
            "\n".join([f"cluster.members={members}", f"cluster.secret.file={secret}", *self.tls_settings])
        )
        self.operator = [f"--config={config}"]
        self.command("server", "secret", str(secret), f"--client={self.login}")
        self.principal, self.secret = re.findall(r"^(\w+):(.*)", self.login.read_text(), re.MULTILINE)[0]
        self.command("server", "create", *self._options(0))
        self.start(0, 1, 2)
        self.command("sequencer", "access", "allow", self.principal, "", "acquire", "watch", *self.operator)
        self.use_proxy(self.ports[0])

    def start(self, *hosts: int) -> None:
        for host in hosts:
            process = self._start(["server", *self._options(host)], f"proxy.listen=127.0.0.1:{self.ports[host]}")
            self.processes[host] = process
            self._stack.callback(process.kill)  # The last hosts would try to hand over to each other.
        for host in hosts:
            self._await_line(self.processes[host], "^READY")

    def leader(self) -> int:
        """Waits until the cluster is healthy, and returns the host of the sequencer's leader."""

        def status() -> str | None:
            with suppress(subprocess.CalledProcessError):
                return self.command("status", "--json", *self.operator)
            return None

        servers = map(json.loads, until(status).splitlines())
        return [server["leader"] for server in servers if server["role"] == "sequencer"].index(True)

    def verify_journal(self) -> None:
        self.command("audit", str(self.directory / f"host{self.ports.index(self.port)}"), "--verify")

    def _options(self, host: int) -> list[str]:
        return [*self.operator, f"--node={host}", f"--dir={self.directory}/host{host}"]

    def _proxy_command(self) -> list[str]:
        return ["proxy", *self.operator, f"--dir={self.directory}/proxy{len(self._logs)}"]
