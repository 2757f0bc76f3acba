"""Issues invoice numbers without a gap or a repeat. Start it twice: one process leads, and the other stands by."""

import os
import signal
import ssl
import sys
import threading
import time

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

TTL_MS = 6000
WAIT_MS = 10000
TRANSIENT = ("UNREACHABLE", "IN_DOUBT", "OVERLOADED", "RECOVERING", "TOO_MANY_CONNECTIONS")


def connect(timeout_ms):
    return redis.Redis(
        host=os.getenv("FG_HOST", "127.0.0.1"),
        port=int(os.getenv("FG_PORT", "7379")),
        username=os.getenv("FG_USER"),
        password=os.getenv("FG_SECRET"),
        ssl="FG_CA" in os.environ,
        ssl_ca_certs=os.getenv("FG_CA"),
        ssl_check_hostname=True,
        socket_timeout=timeout_ms / 1000,
        retry=Retry(NoBackoff(), 0),  # The library would resend any command, even after the lease has ended.
    )


def repeat(request, may_repeat):
    """Calls request again after a broken connection or a transient error. The library reconnects."""
    while True:
        try:
            return request()
        except redis.RedisError as error:
            is_broken = type(error) in (redis.ConnectionError, redis.TimeoutError)
            is_broken = is_broken and not isinstance(error.__context__, ssl.SSLCertVerificationError)
            if not (is_broken or str(error).startswith(TRANSIENT)) or not may_repeat():
                raise
            print(f"repeating after: {error}", file=sys.stderr)
            time.sleep(0.2)


class Lock:
    """Waits for the lock, and then renews it in the background until it is released or lost."""

    def __init__(self, name):
        self.db = connect(WAIT_MS + 5000)
        self.ended = threading.Event()
        while not repeat(lambda: self._acquire(name), lambda: True):
            pass
        threading.Thread(target=self._keep, daemon=True).start()

    def is_held(self):
        return not self.ended.is_set() and time.monotonic() < self.deadline

    def call(self, *command):
        """Sends a command that is safe to repeat, until it gets a reply or the lease ends."""
        return repeat(lambda: self.db.execute_command(*command), self.is_held)

    def release(self):
        self.ended.set()
        self.call("FG.RELEASE", self.ticket)

    def _acquire(self, name):
        grant = self.db.execute_command("FG.ACQUIRE", name, TTL_MS, "WAIT", WAIT_MS)
        if grant is None:
            return False
        self.ticket, self.token, self.next_offset = grant[0], grant[1].decode(), grant[2]
        self._renew(self.db)  # The lease began at an unknown time during the wait, so renew it to get a deadline.
        return True

    def _renew(self, db):
        sent = time.monotonic()  # Before the request, because the reply may be delayed.
        remaining_ms, self.ticket = db.execute_command("FG.RENEW", self.ticket)
        self.deadline = sent + 0.9 * remaining_ms / 1000  # With a margin for clock drift.

    def _keep(self):
        db = connect(TTL_MS / 3)  # On its own connection, a renewal never waits for a slow command.
        try:
            while not self.ended.wait(TTL_MS / 3000) and self.is_held():
                repeat(lambda: self._renew(db), self.is_held)
        except redis.RedisError as error:
            print(f"cannot renew: {error}", file=sys.stderr)
        finally:
            self.ended.set()


def main(name="invoices"):
    print("standing by", flush=True)
    lock = Lock(name)
    lock.call("FG.TRIM", lock.ticket, 0)  # Removes nothing, and keeps the records from retention.

    # The fence is raised, so no earlier holder can add a record. Rebuild the state from theirs.
    offset, invoice = 0, 1000
    while offset < lock.next_offset:
        records = lock.call("FG.READ", name, offset, "COUNT", 1000)
        if not records:
            sys.exit(f"stopped: the log ends at offset {offset}, before {lock.next_offset}")
        for record_offset, _token, payload in records:
            offset, invoice = record_offset + 1, int(payload)
    print(f"leading with token {lock.token}", flush=True)

    stopping = threading.Event()
    for number in signal.SIGINT, signal.SIGTERM:
        signal.signal(number, lambda *_: stopping.set())
    while not stopping.is_set():
        if not lock.is_held():
            sys.exit("stopped: the lease is lost")
        print(f"preparing {invoice + 1}", flush=True)
        time.sleep(0.5)  # The work. If the process is paused here and loses the lock, the append is refused.
        print(f"appending {invoice + 1}", flush=True)
        lock.call("FG.APPEND", lock.ticket, offset, invoice + 1)  # With an offset, a repeat is stored only once.
        offset, invoice = offset + 1, invoice + 1
    lock.release()


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except redis.RedisError as error:
        sys.exit(f"stopped: {error}")
