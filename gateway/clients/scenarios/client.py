"""A process that uses one of the packages.

Its driver reads requests such as {"id": 1, "op": "lock", "name": "a"}, one JSON object per line, and runs them
concurrently. It prints {"id": 1, "result": ...} or {"id": 1, "error": "LockTaken", "message": ...}. An event has a text
as its ID, such as "lost a". Times are in seconds.
"""

import itertools
import json
import os
import signal
import subprocess
import sys
import threading
from pathlib import Path
from queue import Empty, Queue
from typing import Any

TIMEOUT = 60
KINDS = ("sync", "asyncio", "gevent", "node")


class Failed(Exception):
    """The package has raised an error. The first argument is its kind."""


class Client:
    def __init__(self, kind: str) -> None:
        python = [sys.executable, str(Path(__file__).with_name("driver.py")), kind]
        command = ["node", os.environ["NODE_DRIVER"]] if kind == "node" else python
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)
        self.last_message = ""  # Of the latest error.
        self._ids = itertools.count()
        self._replies: dict[int | str, Queue[dict[str, Any]]] = {}
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self) -> None:
        for reply in map(json.loads, self.process.stdout or ()):
            self._replies.setdefault(reply["id"], Queue()).put(reply)

    def start(self, op: str, name: str | None = None, **arguments: Any) -> int:
        request = {
            "id": (key := next(self._ids)),
            "op": op,
            **arguments,
            **({"name": name} if name is not None else {}),
        }
        print(json.dumps(request), file=self.process.stdin)
        return key

    def result(self, key: int | str) -> Any:
        try:
            reply = self._replies.setdefault(key, Queue()).get(timeout=TIMEOUT)
        except Empty:
            raise AssertionError(f"no reply to {key}") from None
        if "error" in reply:
            self.last_message = reply["message"]
            raise Failed(reply["error"], reply["message"])
        return reply["result"]

    def call(self, op: str, name: str | None = None, **arguments: Any) -> Any:
        return self.result(self.start(op, name, **arguments))

    def failure(self, key: int) -> str:
        try:
            return f"no failure, but {self.result(key)}"
        except Failed as failed:
            return str(failed.args[0])

    def error(self, op: str, name: str | None = None, **arguments: Any) -> str:
        return self.failure(self.start(op, name, **arguments))

    def payloads(self, name: str) -> list[str]:
        return [payload for _, payload, _ in self.call("read", name)]

    def threads_and_files(self) -> int:
        return sum(len(os.listdir(f"/proc/{self.process.pid}/{kind}")) for kind in ("task", "fd"))

    def exit(self) -> int:
        """Ends the driver's input, and returns its exit code."""
        assert self.process.stdin
        self.process.stdin.close()
        return self.process.wait(TIMEOUT)

    def pause(self) -> None:
        self.process.send_signal(signal.SIGSTOP)

    def resume(self) -> None:
        self.process.send_signal(signal.SIGCONT)

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()
