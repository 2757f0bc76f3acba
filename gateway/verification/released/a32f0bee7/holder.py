"""Does what ReleasedHolder.java does, with the Python package of 0.5.0."""

import contextlib
import select
import sys

import fencegate

url, own, taken = sys.argv[1:]
writes = 0
with fencegate.connect(url) as gate, gate.lock(own) as held:
    request = ""
    while request != "stop":
        request = input() if select.select([sys.stdin], [], [], 0)[0] else ""
        # The wait is shorter than an election.
        with contextlib.suppress(fencegate.LockTaken, fencegate.Unreachable):
            sys.exit(f"another client's lock was granted: {gate.lock(taken, timeout=0.1)}")
        writes += 1
        held.write(str(writes))
        if request == "go":
            print(writes, flush=True)
print(writes, flush=True)
