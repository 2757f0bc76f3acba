"""Runs the scenarios against real servers: `main.py FENCEGATE [--hosts] [SCENARIO...]`.

With `--hosts` those are three hosts with TLS, and the list ends with `runtimes`.
"""

import importlib
import signal
import sys
import tempfile
import traceback
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import runtimes
from harness import SCENARIOS
from servers import Hosts, Servers, Up

MODULES = ("scenarios", "closing", "outages", "jobs", "load", "pipelines", "recipes", "releases", "feeds")
CONCURRENT_SCENARIOS = 2  # Most of them wait for a TTL or a timeout.


def run_all(servers: Servers, names: list[str]) -> list[str]:
    """Returns the names of those that have failed."""
    failed = []

    def run(name: str) -> None:
        try:
            SCENARIOS[name].run(servers)
        except AssertionError:
            traceback.print_exc()
            failed.append(name)

    with ThreadPoolExecutor(CONCURRENT_SCENARIOS) as threads:
        list(threads.map(run, [name for name in names if not SCENARIOS[name].is_heavy]))
    for name in names:
        if SCENARIOS[name].is_heavy:
            run(name)
    return failed


def main(fencegate: str, *arguments: str) -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # Unwinds, which ends the child processes.
    for module in MODULES:
        importlib.import_module(module)
    has_hosts = "--hosts" in arguments
    known = [*SCENARIOS, "runtimes"] if has_hosts else [name for name in SCENARIOS if not SCENARIOS[name].needs_hosts]
    names = [name for name in arguments if name != "--hosts"] or known
    if unknown := set(names) - set(known):
        sys.exit(f"Unknown scenarios: {', '.join(unknown)}. There are: {', '.join(known)}")
    with tempfile.TemporaryDirectory(prefix="fencegate-clients-") as directory, ExitStack() as stack:
        servers = (Hosts if has_hosts else Up)(fencegate, Path(directory), stack)
        if failed := run_all(servers, [name for name in names if name in SCENARIOS]):
            sys.exit(f"Failed: {', '.join(failed)}")
        if isinstance(servers, Hosts) and "runtimes" in names:
            runtimes.run(servers)
        servers.verify_journal()


if __name__ == "__main__":
    main(*sys.argv[1:])
