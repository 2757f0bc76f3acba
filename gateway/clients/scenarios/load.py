"""Scenarios in which many tasks share a gate."""

import threading

from harness import TTL, Run, equal, heavy_scenario, scenario, scenario_with
from servers import until

TASKS = 1100  # More than the proxy's pipeline takes.
CONNECTIONS_MAX = 8  # Two, and two more whenever a slow reply makes the gate connect again.

one_kind = threading.Lock()  # The clients, their relays and the servers may have only two cores.


@heavy_scenario
def burst(run: Run) -> None:
    relay, client = run.relayed_client()
    equal(client.call("burst", run.name, tasks=TASKS, timeout=0), TASKS)
    assert len(relay.connections) <= CONNECTIONS_MAX, len(relay.connections)


@scenario
def full_window_delays_no_renewal_or_release(run: Run) -> None:
    relay, client = run.relayed_client("&timeout=1h")
    client.call("lock", run.name, ttl=TTL)
    relay.delays[b"FG.ACQUIRE"] = 3600
    client.start("burst", run.name, tasks=300, timeout=0)
    until(lambda: relay.commands[b"FG.ACQUIRE"] > 128 and relay.commands[b"FG.RENEW"] > 4)
    equal(client.call("write", run.name, payloads=["kept"]), 0)
    client.call("release", run.name)
    equal(relay.commands[b"FG.ACQUIRE"], 1 + 128)


@heavy_scenario
def many_waiters_and_followers(run: Run) -> None:
    run.stack.enter_context(one_kind)
    (relay, client), holder, name = run.relayed_client(), run.client(), run.name
    holder.call("lock_many", name, tasks=TASKS)
    client.call("lock", name)
    waits = [client.start(op, name, tasks=TASKS) for op in ("follow_many", "burst")]
    until(lambda: min(relay.commands[b"FG.READ"], relay.commands[b"FG.ACQUIRE"]) >= 2 * TASKS)
    equal(client.call("write", name, payloads=["not blocked"]), 0)
    client.call("release", name)
    holder.call("release_many", name)
    equal([client.result(wait) for wait in waits], [TASKS, TASKS])
    assert len(relay.connections) <= CONNECTIONS_MAX, len(relay.connections)


@scenario_with(("asyncio", "node"), is_heavy=True)
def last_of_a_crowd_detects_a_silent_proxy(run: Run) -> None:
    (relay, client), send, tasks = run.relayed_client("&timeout=6s"), run.servers.raw.execute_command, 600

    def write(name: str) -> None:
        send("FG.APPEND", send("FG.ACQUIRE", name, 60_000)[0], 0, "x")

    following = client.start("follow_many", run.name, tasks=tasks)
    until(lambda: len(relay.blocks) == tasks and max(relay.blocks.values()) > 25_000)
    *crowd, last = sorted(relay.blocks, key=relay.blocks.__getitem__)
    for name in crowd:
        write(name)
    equal(client.call("last", last), None)
    connections = len(relay.connections)
    relay.is_silent = True
    until(lambda: len(relay.connections) > connections, timeout=12)
    relay.is_silent = False
    write(last)
    equal(client.result(following), tasks)


@scenario
def many_waiters_for_one_lock(run: Run) -> None:
    client = run.client()
    client.call("lock", run.name)
    counting = client.start("count", run.name, tasks=50)
    run.await_waiters(32)
    for timeout in (0, 0.2):
        equal(client.error("lock", run.name, timeout=timeout), "LockTaken")
    client.call("release", run.name)
    equal(sorted(client.result(counting)), list(range(50)))
    equal(client.call("last", run.name), "50")


@scenario_with(("asyncio",))
def event_loops_that_share_a_gate(run: Run) -> None:
    equal(sorted(run.client().call("count_on_loops", run.name, loops=40)), list(range(80)))
