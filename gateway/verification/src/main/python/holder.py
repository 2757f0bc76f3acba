"""Holds one lock and writes 0, 1, 2 ... until a line arrives on standard input. Usage: holder.py URL RESOURCE

It prints the lock's token after each acknowledged write, and "released" at the end.
"""

import select
import sys

import fencegate

PACE_SECONDS = 0.05

url, resource = sys.argv[1:]
with fencegate.connect(url) as gate, gate.lock(resource) as held:
    number = 0
    while not select.select([sys.stdin], [], [], PACE_SECONDS)[0]:
        held.write(str(number))
        print(held.token, flush=True)
        number += 1
print("released", flush=True)
