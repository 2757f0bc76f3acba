"""Scenarios in which a gate closes or fails, a call is interrupted, or a process exits."""

import subprocess
import sys
from pathlib import Path

from harness import PYTHON, TTL, Run, equal, scenario, scenario_with
from servers import START_TIMEOUT, until


@scenario
def closed_gate(run: Run) -> None:
    client, name = run.client(), run.name
    client.call("lock", name, ttl=3600)
    waits = [client.start("follow", name, bookmark="start"), client.start("lock", name, ttl=3600)]
    run.await_waiters(1)
    client.call("close")
    equal([client.failure(wait) for wait in waits], ["Other", "Other"])
    equal(client.result(f"lost {name}"), "LEASE_LOST")
    equal(client.error("write", name, payloads=["late"]), "LockLost")
    equal(client.error("lock", name), "Other")
    client.call("release", name)
    client.call("close")
    equal(client.exit(), 0)
    equal(run.remaining(), 0)


@scenario
def close_while_a_leader_works(run: Run) -> None:
    leader, name = run.client(), run.name
    leading = leader.start("lead", name, ttl=3600, stubborn=True)
    token = leader.result(f"elected {name}")
    leader.call("close")
    leader.result(f"stopping {name}")
    equal(run.servers.lease(name, "token"), int(token))
    leader.call("finish", name)
    equal(leader.failure(leading), "Other")
    equal(leader.exit(), 0)
    equal(run.remaining(), 0)


@scenario
def close_while_a_block_works(run: Run) -> None:
    client = run.client()
    working = client.start("work", run.name)
    client.result(f"working {run.name}")
    client.call("close")
    assert run.remaining() > 0
    client.call("finish", run.name)
    equal(client.failure(working), "LockLost")
    run.await_free()


@scenario_with(PYTHON)
def close_before_a_block_and_in_an_extended_one(run: Run) -> None:
    client, name, unentered = run.client(), run.name, f"{run.name}/unentered"
    client.call("lock", unentered)
    client.call("lock", name, ttl=TTL, renew=False)
    client.call("extend", name, ttl=600)
    client.start("work", name)
    client.result(f"working {name}")
    client.call("close")  # It waits for the block for longer than the TTL.
    assert run.remaining() > 500
    equal(client.error("work", unentered), "LockLost")


@scenario
def close_awaits_a_leader_that_stops(run: Run) -> None:
    leader = run.client()
    leader.start("lead", run.name, ttl=3600)
    leader.result(f"elected {run.name}")
    leader.call("close")
    equal(run.remaining(), 0)


@scenario
def leader_that_closes_its_gate_and_never_stops(run: Run) -> None:
    leader = run.client()
    leader.start("lead", run.name, ttl=TTL, stubborn=True, closes=True)
    leader.result(f"stopping {run.name}")
    run.await_free()


@scenario
def close_from_a_loss_callback(run: Run) -> None:
    client, short = run.client(), f"{run.name}/short"
    client.call("lock", run.name, ttl=3600)
    client.call("lock", short, ttl=TTL, renew=False)
    client.call("close_on_loss", short)
    client.result(f"closed {short}")
    equal(run.remaining(), 0)


@scenario
def release_and_close_await_pending_writes(run: Run) -> None:
    (relay, client), name = run.relayed_client(), run.name
    relay.delays[b"FG.APPEND"] = 0.5
    for end, argument in (("release", name), ("close", None)):
        client.call("lock", name, ttl=3600)
        relay.commands.clear()
        writes = [client.start("write", name, payloads=["first"])]
        until(lambda: relay.commands[b"FG.APPEND"])  # Otherwise all three could share one command.
        writes += [client.start("write", name, payloads=["pending"]) for _ in range(2)]
        until(lambda: relay.commands[b"FG.APPEND"] >= 2)
        client.call(end, argument)
        equal(len({client.result(write) for write in writes}), 3)
        equal(run.remaining(), 0)


@scenario
def close_with_a_write_that_has_no_reply(run: Run) -> None:
    relay, client = run.relayed_client("&timeout=4s")
    client.call("lock", run.name, ttl=3600)
    relay.delays[b"FG.APPEND"] = 3600
    write = client.start("write", run.name, payloads=["unknown"])
    until(lambda: relay.commands[b"FG.APPEND"])
    client.call("close")
    equal(run.remaining(), 0)
    equal(client.failure(write), "InDoubt")


@scenario
def close_during_an_outage(run: Run) -> None:
    relay, client = run.relayed_client("&timeout=1h30m")
    client.call("lock", run.name, ttl=3600)
    relay.is_silent = True
    waiting = client.start("lock", run.name)
    run.await_waiters(1)
    client.call("close")
    equal(client.failure(waiting), "Other")
    equal(client.exit(), 0)


@scenario
def exit_without_a_close(run: Run) -> None:
    client = run.client()
    client.call("lock", run.name, ttl=3600)
    client.call("write", run.name, payloads=["a"])
    client.call("release", run.name)
    equal(client.exit(), 0)
    equal(run.remaining(), 0)


@scenario
def cancelled_acquire_of_a_held_lock(run: Run) -> None:
    relay, client = run.relayed_client()
    token = client.call("lock", run.name)
    equal(client.error("lock", run.name, cancel_after=0.5), "Cancelled")
    until(lambda: relay.commands[b"FG.CANCEL"])
    run.await_waiters(0)
    equal(client.call("holder", run.name), token)


@scenario_with(PYTHON)
def interrupted_write_and_release(run: Run) -> None:
    (relay, client), name = run.relayed_client(), run.name
    client.call("lock", name, ttl=3600)
    relay.delays[b"FG.APPEND"] = 3600
    equal(client.error("write", name, payloads=["unknown"], cancel_after=0.5), "Cancelled")
    equal(client.result(f"lost {name}"), "IN_DOUBT")
    equal(client.error("release", name), "LockLost")

    client.call("lock", name, ttl=3600)
    relay.is_silent = True
    relay.close_connections()
    equal(client.error("release", name, cancel_after=0.5), "Cancelled")
    relay.is_silent = False
    relay.close_connections()
    run.await_free()


@scenario_with(("sync", "gevent"))
def close_in_an_exit_handler(run: Run) -> None:
    relay, client = run.relayed_client()
    client.call("lock", run.name, ttl=3600)
    client.call("close_at_exit")
    relay.close_connections()
    equal(client.exit(), 0)
    equal(run.remaining(), 0)


@scenario_with(PYTHON)
def dropped_gates(run: Run) -> None:
    client = run.client()
    before = client.threads_and_files()
    client.call("drop_gates", run.name, url=run.servers.url(), count=10)
    until(lambda: client.threads_and_files() < before + 5)


@scenario_with(PYTHON, is_heavy=True)
def failed_allocations(run: Run) -> None:
    sweep = [sys.executable, str(Path(__file__).with_name("allocations.py")), run.kind, run.servers.url(), run.name]
    subprocess.run(sweep, check=True, timeout=START_TIMEOUT)


@scenario_with(("sync",))
def lack_of_memory(run: Run) -> None:
    cases = [sys.executable, str(Path(__file__).with_name("shortages.py")), run.servers.url(), run.name]
    subprocess.run(cases, check=True, timeout=START_TIMEOUT)
