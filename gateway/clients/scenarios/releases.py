"""Scenarios of settled releases, and of releases that do not wait."""

from client import Client
from harness import Run, equal, scenario


def fence(run: Run) -> int:
    _, (resource,) = run.servers.raw.execute_command("FG.LIST", run.name, "COUNT", 1)
    return int(resource[resource.index(b"fenceToken") + 1])


def write_under_lock(client: Client, name: str, **options: bool) -> int:
    """Returns the lock's token."""
    token = int(client.call("lock", name))
    client.call("write", name, payloads=["a"])
    client.call("release", name, **options)
    return token


@scenario
def lock_after_a_settled_release_raises_no_fence(run: Run) -> None:
    (relay, client), name = run.relayed_client(), run.name
    first = write_under_lock(client, name)
    before = relay.commands.copy()
    second = int(client.call("lock", name))
    equal(fence(run), first)
    equal(client.call("write", name, payloads=["b"], if_next=1), 1)
    equal(fence(run), second)
    client.call("release", name)
    sent = relay.commands - before
    equal([sent[command] for command in (b"FG.ACQUIRE", b"FG.APPEND", b"FG.RELEASE")], [1, 1, 1])


@scenario
def lock_after_a_repeated_write_raises_the_fence(run: Run) -> None:
    (relay, client), name = run.relayed_client(), run.name
    relay.losses.append(b"FG.APPEND")
    write_under_lock(client, name)
    equal(int(client.call("lock", name)), fence(run))


@scenario
def release_is_plain_at_a_proxy_without_settled_releases(run: Run) -> None:
    (relay, client), name = run.relayed_client(), run.name
    relay.knows_settled = False
    write_under_lock(client, name)
    equal(int(client.call("lock", name, timeout=0)), fence(run))


@scenario
def settled_token_is_not_used_again_if_the_sequencer_loses_its_release(run: Run) -> None:
    (relay, client), name = run.relayed_client(), run.name
    relay.loses_settled = True
    first = write_under_lock(client, name)
    equal(run.servers.lease(name, "token"), first)
    second = int(client.call("lock", name, timeout=0))
    assert second > first
    equal(fence(run), second)


@scenario
def any_acquire_may_follow_a_release_that_does_not_wait(run: Run) -> None:
    (relay, client), name = run.relayed_client(), run.name
    tokens = [write_under_lock(client, name, wait=False) for _ in range(3)]
    tokens.append(int(client.call("lock", name, timeout=0)))
    equal(tokens, sorted(set(tokens)))

    relay.flowing.clear()
    client.call("release", name, wait=False)
    equal(run.servers.lease(name, "token"), tokens[-1])
    attempt = client.start("lock", name, timeout=0)
    relay.flowing.set()
    assert int(client.result(attempt)) > tokens[-1]
    client.call("release", name, wait=False)
    client.call("close")
    equal(run.servers.lease(name, "token"), 0)
