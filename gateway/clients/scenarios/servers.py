"""The packaged servers with logins required, and a relay that loses replies."""

import os
import re
import select
import socket
import socketserver
import subprocess
import threading
import time
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, TypeVar

import redis
from client import TIMEOUT

T = TypeVar("T")
SECRET = "a secret: with @ and %"
ENVIRONMENT = {key: value for key, value in os.environ.items() if not key.startswith("FENCEGATE_")}


def until(condition: Callable[[], T | None]) -> T:
    deadline = time.monotonic() + TIMEOUT
    while not (value := condition()):
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.02)
    return value


def end(process: "subprocess.Popen[bytes]") -> None:
    process.terminate()
    with suppress(subprocess.TimeoutExpired):
        process.wait(20)
    process.kill()
    process.wait()


class Servers:
    """One `fencegate up` with a proxy. The stack ends every process."""

    def __init__(self, fencegate: str, directory: Path, stack: ExitStack) -> None:
        self.directory = directory
        self._fencegate = fencegate
        self._stack = stack
        self._starts = 0
        # A killed process cannot remove its shared memory.
        self._memory = stack.enter_context(TemporaryDirectory(prefix="fencegate-clients-", dir="/dev/shm"))
        users = directory / "users"
        self.command("credentials", str(users), "add", "alice", "--stdin", stdin=SECRET)
        (directory / "login").write_text(f"# A comment\r\nalice:{SECRET}\r\n")
        (directory / "login").chmod(0o600)
        settings = (f"sequencer.credentials.file={users}", f"gateway.credentials.file={users}")
        self.port = self._start("up", *settings, "sequencer.operator=alice")[1]
        self.raw: Any = redis.Redis("127.0.0.1", self.port, username="alice", password=SECRET, decode_responses=True)
        stack.callback(self.raw.close)

    def command(self, *words: str, stdin: str = "") -> None:
        environment = ENVIRONMENT | {"FENCEGATE_CACHE": str(self.directory / "cache")}
        subprocess.run([self._fencegate, *words], input=stdin, text=True, env=environment, check=True, timeout=TIMEOUT)

    def url(self, *ports: int, scheme: str = "tcp") -> str:
        hosts = ",".join(f"127.0.0.1:{port}" for port in ports or [self.port])
        order = "&order=listed" if len(ports) > 1 else ""
        return f"fencegate+{scheme}://{hosts}?credentials={self.directory / 'login'}{order}"

    def waiters(self, name: str) -> int:
        reply = self.raw.execute_command("FG.HOLDER", name)
        return int(reply["waiters"] if isinstance(reply, dict) else reply[reply.index("waiters") + 1])

    def start_proxy(self, *settings: str) -> "tuple[subprocess.Popen[bytes], int]":
        return self._start("proxy", *settings)

    def _start(self, role: str, *settings: str) -> "tuple[subprocess.Popen[bytes], int]":
        self._starts += 1
        log = self.directory / f"{role}-{self._starts}.log"
        settings += ("proxy.listen=127.0.0.1:0", "proxy.login.required=true", f"memory.directory={self._memory}")
        command = [self._fencegate, role, "--dir", str(self.directory / "data"), *(f"--set={s}" for s in settings)]
        environment = ENVIRONMENT | {"FENCEGATE_CACHE": str(self.directory / "cache")}
        with log.open("w") as output:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output, env=environment)
        self._stack.callback(end, process)

        def port() -> re.Match[str] | None:
            assert process.poll() is None, log.read_text()
            return re.search(r"^READY .*proxy\.listen=127\.0\.0\.1:(\d+)\s", log.read_text(), re.MULTILINE)

        return process, int(until(port)[1])


class Relay(socketserver.ThreadingTCPServer):
    """Forwards connections to a proxy. It closes one in place of the reply to each command in `losses`, once."""

    daemon_threads = True

    def __init__(self, proxy_port: int) -> None:
        super().__init__(("127.0.0.1", 0), socketserver.BaseRequestHandler)
        self.port: int = self.socket.getsockname()[1]
        self.losses: list[bytes] = []
        self.secrets: list[bytes] = []  # If there are any, only these log in, each in place of the real one.
        self.refusals = 0
        self.is_silent = False
        self.append_delay = 0.0  # In seconds, as if commits were slow.
        self.appends = 0
        self.dropped_replies: list[bytes] = []
        self.flowing = threading.Event()  # Requests wait while it is clear.
        self.flowing.set()
        self.delayed_replies: list[bytes] = []
        self.connections: list[socket.socket] = []
        self._proxy_port = proxy_port
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_: object) -> None:
        self.shutdown()
        self.server_close()

    def close_connections(self) -> None:
        """Keeps listening, like a stopping proxy."""
        for connection in self.connections:
            with suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)

    def _translate_login(self, request: bytes) -> bytes:
        login = re.search(rb"(?<=\nalice\r\n)\$\d+\r\n(.*)\r\n", request)
        if not (login and self.secrets):
            return request
        secret = SECRET.encode() if login[1] in self.secrets else b"wrong"
        self.refusals += secret == b"wrong"
        return request.replace(login[0], b"$%d\r\n%s\r\n" % (len(secret), secret))

    def finish_request(self, request: Any, client_address: Any) -> None:
        self.connections.append(request)
        with suppress(OSError), socket.create_connection(("127.0.0.1", self._proxy_port)) as proxy:
            loss = None
            while data := (source := select.select([request, proxy], [], [])[0][0]).recv(65536):
                if source is request:
                    loss = next((command for command in self.losses if command in data.upper()), None)
                    is_delayed = not self.flowing.is_set() and self.flowing.wait()
                    if b"FG.APPEND" in data.upper():
                        self.appends += 1
                        time.sleep(self.append_delay)
                    proxy.sendall(self._translate_login(data))
                    if is_delayed and b"FG." in data.upper():
                        self.delayed_replies.append(proxy.recv(65536))
                elif loss:
                    with suppress(ValueError):
                        self.losses.remove(loss)
                    return
                elif self.is_silent:
                    self.dropped_replies.append(data)
                else:
                    request.sendall(data)
