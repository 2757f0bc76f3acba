"""Scenarios of scheduled jobs: minimum hold times, locks without renewal, trims and deletions."""

from harness import TTL, Run, equal, scenario
from servers import until


@scenario
def minimum_hold_outlasts_the_release(run: Run) -> None:
    (relay, client), name = run.relayed_client(), run.name
    relay.losses.append(b"FG.RELEASE")
    client.call("lock", name, ttl=3600, minimum_hold=2 * TTL)
    client.call("release", name)
    assert 0 < run.remaining() <= 2 * TTL
    equal(client.error("write", name, payloads=["late"]), "Other")
    equal(client.error("lock", name, timeout=0), "LockTaken")
    client.call("lock", name, ttl=3600, minimum_hold=600)
    client.call("close")
    assert 500 < run.remaining() <= 600


@scenario
def minimum_hold_outlasts_its_holder(run: Run) -> None:
    relay, client = run.relayed_client()
    client.call("lock", run.name, ttl=TTL, minimum_hold=600, timeout=0)
    until(lambda: relay.commands[b"FG.RENEW"] >= 3)
    client.kill()
    assert 500 < run.remaining() < 599, "a renewal must not start the minimum again"


@scenario
def grant_that_is_too_late_for_its_tick(run: Run) -> None:
    (relay, late), punctual, name = run.relayed_client("&timeout=1m"), run.client(), run.name
    relay.flowing.clear()
    skipped = late.start("lock", name, ttl=3600, minimum_hold=TTL, timeout=0)
    unrivalled = late.start("lock", f"{name}/other", minimum_hold=TTL, timeout=0)
    until(lambda: relay.commands[b"FG.ACQUIRE"])
    punctual.call("lock", name, minimum_hold=TTL)
    punctual.call("release", name)
    run.await_free()
    relay.flowing.set()
    equal(late.failure(skipped), "LockTaken")
    late.result(unrivalled)
    run.await_free()


@scenario
def extended_lock(run: Run) -> None:
    client, name, short = run.client(), run.name, f"{run.name}/short"
    token = client.call("lock", name, ttl=TTL, renew=False)
    client.call("extend", name, ttl=600)
    client.call("extend", name, ttl=0.05)
    client.call("lock", short, ttl=TTL, renew=False)
    equal(client.result(f"lost {short}"), "LEASE_LOST")
    equal(client.error("extend", short, ttl=600), "LockLost")
    equal((client.call("is_held", name), client.call("holder", name)), (True, token))
    assert 500 < run.remaining() <= 600
    client.call("release", name)
    client.call("lock", name, timeout=0)
    equal(client.error("extend", name, ttl=600), "Other")


@scenario
def trim_and_delete(run: Run) -> None:
    (relay, client), name = run.relayed_client("&timeout=1m"), run.name
    relay.losses = [b"FG.TRIM", b"FG.DELETE"]
    client.call("lock", name)
    client.call("write", name, payloads=["a", "b", "c"])
    equal(client.error("trim", name, before=4), "OffsetMismatch")
    equal(client.error("trim", name, before=-1), "Other")
    client.call("trim", name, before=2)
    equal(client.error("read", name), "HistoryTrimmed")
    equal([payload for _, payload, _ in client.call("read", name, bookmark="first")], ["c"])
    equal(client.error("delete", name), "LockLost")  # The trim was repeated.
    client.call("release", name)
    client.call("lock", name)
    for _ in range(2):
        client.call("delete", name)
        equal(client.call("last", name), None)
        equal(client.call("write", name, payloads=["again"]), 0)
        equal(client.payloads(name), ["again"])
    relay.losses.append(b"FG.DELETE")
    equal(client.error("delete", name), "InDoubt")
    equal(client.error("trim", name, before=0), "LockLost")


@scenario
def delayed_write_does_not_follow_a_deletion(run: Run) -> None:
    relay, name = run.relay(), run.name
    client = run.client(run.servers.url(relay.port, run.servers.port) + "&timeout=1m")
    client.call("lock", name, ttl=3600)
    client.call("last", name)  # It opens the connection for records.
    relay.flowing.clear()
    write = client.start("write", name, payloads=["deleted"])
    until(lambda: relay.commands[b"FG.APPEND"])
    relay.close_connections()
    equal(client.result(write), 0)
    if client.error("delete", name) == "LockLost":
        client.call("release", name)
        client.call("lock", name)
        client.call("delete", name)
    relay.flowing.set()
    until(lambda: relay.delayed_replies)
    equal(client.call("last", name), None)
