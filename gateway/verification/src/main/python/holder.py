"""Holds one lock and writes 0, 1, 2 ... until a line arrives on standard input. Usage: holder.py URL RESOURCE

It prints the lock's token after each acknowledged write, and "released" at the end. After a write without a response
it prints "unanswered" and the error, and skips that number. After a lost lock it does the same with "failed", and locks again.
"""

import select
import sys

import fencegate

PACE_SECONDS = 0.05


def is_running():
    return not select.select([sys.stdin], [], [], PACE_SECONDS)[0]


url, resource = sys.argv[1:]
number = 0
with fencegate.connect(url) as gate:
    while is_running():
        try:
            with gate.lock(resource) as held:
                while is_running():
                    try:
                        held.write(str(number))
                        print(held.token, flush=True)
                    except (fencegate.InDoubt, fencegate.Unreachable) as error:
                        print("unanswered", repr(error), flush=True)
                    number += 1
        except (fencegate.LockLost, fencegate.Unreachable) as error:
            print("failed", repr(error), flush=True)
            number += 1
print("released", flush=True)
