"""Runs the example twice against its own `fencegate up`, pauses the holder, and checks the take-over.

Usage: python3 check.py [FENCEGATE]
"""

import json
import os
import re
import select
import signal
import socket
import socketserver
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import ExitStack, suppress
from pathlib import Path

HERE = Path(__file__).resolve().parent
TIMEOUT_S = 60
ENVIRONMENT = {key: value for key, value in os.environ.items() if not key.startswith(("FG_", "FENCEGATE_"))}
ENVIRONMENT["FENCEGATE_CACHE"] = ""


def expect(condition, failure):
    if not condition:
        raise AssertionError(failure)


class Process:
    """A child process whose output goes to a file. Leaving the context ends it."""

    def __init__(self, log, command, **variables):
        self.log = log
        with log.open("w") as output:
            self.child = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=output, stderr=output, env=ENVIRONMENT | variables
            )

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.child.terminate()
        self.child.send_signal(signal.SIGCONT)
        with suppress(subprocess.TimeoutExpired):
            self.child.wait(20)
        self.child.kill()
        self.child.wait()

    def find(self, pattern):
        return re.findall(pattern, self.log.read_text(), re.MULTILINE)

    def wait_for(self, pattern, count=1):
        """Returns the matches in the output, once there are enough."""
        deadline = time.monotonic() + TIMEOUT_S
        while True:
            is_over = self.child.poll() is not None or time.monotonic() > deadline
            if len(found := self.find(pattern)) >= count:
                return found
            expect(not is_over, f"{self.log.stem} printed {pattern!r} {len(found)} times, not {count}")
            time.sleep(0.02)

    def pause_during_work(self):
        """Pauses the holder after it has checked its lease and before it appends. Returns its invoice number."""
        while True:
            self.wait_for(r"^preparing", len(self.find(r"^appending")) + 1)
            self.child.send_signal(signal.SIGSTOP)
            os.waitid(os.P_PID, self.child.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
            step, invoice = self.find(r"^(preparing|appending) (\d+)")[-1]
            if step == "preparing":
                return int(invoice)
            self.child.send_signal(signal.SIGCONT)


class Relay(socketserver.ThreadingTCPServer):
    """Forwards connections to the proxy, but closes them in place of the first append's and second renewal's reply."""

    def __init__(self, proxy_port):
        super().__init__(("127.0.0.1", 0), None)
        self.proxy_port = proxy_port
        self.countdown = {b"FG.APPEND": 1, b"FG.RENEW": 2}
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def finish_request(self, client, _):
        with suppress(ConnectionError), socket.create_connection(("127.0.0.1", self.proxy_port)) as proxy:
            drops_reply = False
            while True:
                source = select.select([client, proxy], [], [])[0][0]
                data = source.recv(65536)
                if not data or source is proxy and drops_reply:
                    return
                for command in self.countdown:
                    if source is client and command in data:
                        self.countdown[command] -= 1
                        drops_reply = self.countdown[command] == 0
                (proxy if source is client else client).sendall(data)


def take_over(name, command, port, work):
    """Runs the scenario. Returns the token that each record of the resource must have."""
    with ExitStack() as stack:
        relay_port = stack.enter_context(Relay(port)).server_address[1]
        holder = stack.enter_context(Process(work / f"{name}-holder.log", [*command, name], FG_PORT=str(relay_port)))
        [old_token] = holder.wait_for(r"^leading with token (\d+)\n")
        standby = stack.enter_context(Process(work / f"{name}-standby.log", [*command, name], FG_PORT=str(port)))
        standby.wait_for(r"^standing by")

        holder.wait_for(r"^repeating after", 2)
        holder.wait_for(r"^appending", 14)  # That takes longer than the TTL.
        expect(not standby.find(r"^leading"), f"{name}: the holder did not keep its lease")

        paused_at = holder.pause_during_work()
        [new_token] = standby.wait_for(r"^leading with token (\d+)\n")
        first = int(standby.wait_for(r"^appending (\d+)\n", 2)[0])
        expect(first == paused_at, f"{name}: the holder was paused at {paused_at}, but the standby began at {first}")

        holder.child.send_signal(signal.SIGCONT)
        holder.wait_for(r"^stopped: STALE_TOKEN")
        expect(holder.child.wait(TIMEOUT_S) == 1, f"{name}: the old holder did not exit with 1")
        standby.child.terminate()
        expect(standby.child.wait(TIMEOUT_S) == 0, f"{name}: the new holder did not release the lock")
        return [old_token] * (paused_at - 1001) + [new_token] * len(standby.find(r"^appending"))


def check(name, command, fencegate, port, work):
    tokens = take_over(name, command, port, work)
    lines = output_of(fencegate, "read", name, "--from-offset", "0", "--json", "--dir", work / "data").splitlines()
    stored = [(record["offset"], record["tokenText"], record["payload"]) for record in map(json.loads, lines)]
    wanted = [(offset, token, str(1001 + offset)) for offset, token in enumerate(tokens)]
    expect(stored == wanted, f"{name}: the journal holds {stored}, not {wanted}")
    return f"{name}: the standby took over, the old holder was refused, and {len(stored)} invoices are in order"


def output_of(*command):
    return subprocess.check_output(command, text=True, env=ENVIRONMENT, timeout=TIMEOUT_S)


def check_all(fencegate, work):
    warnings = ["-Wall", "-Wextra", "-Werror"]
    output_of("cc", *warnings, HERE / "invoices.c", "-o", work / "invoices", "-pthread", "-lhiredis")
    settings = ["--set", "proxy.listen=127.0.0.1:0", "--set", f"memory.directory={work}"]
    with Process(work / "up.log", [fencegate, "up", "--nodes", "1", "--dir", work / "data", *settings]) as up:
        port = int(up.wait_for(r"^READY .*proxy\.listen=127\.0\.0\.1:(\d+)\s")[0])
        print(check("c", [work / "invoices"], fencegate, port, work))
    print(output_of(fencegate, "audit", work / "data", "--verify"), end="")


def main(fencegate="fencegate"):
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # Unwinds, which ends the child processes.
    with tempfile.TemporaryDirectory(prefix="fencegate-examples-") as directory:
        try:
            check_all(fencegate, Path(directory))
        except Exception:
            for log in sorted(Path(directory).glob("*.log")):
                print(f"--- {log.stem}\n{log.read_text()}", file=sys.stderr)
            raise


if __name__ == "__main__":
    main(*sys.argv[1:])
