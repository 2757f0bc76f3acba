"""Scenarios of semaphores and of several names at once, and of who holds and awaits a lock."""

import itertools
import secrets
import socket
import time
from contextlib import suppress
from typing import Any

import redis
from client import KINDS, TIMEOUT, Client
from harness import TTL, Run, equal, heavy_scenario, scenario, scenario_with
from servers import Hosts, until

CROWD = 300  # More waiters than one page has.
TASKS = 15


def await_queued(run: Run, semaphore: str, count: int) -> None:
    until(lambda: run.servers.raw.execute_command("FG.FREE", semaphore, 1)[0] == count)


def total(client: Client, names: list[str]) -> int:
    return sum(int(client.call("last", name) or 0) for name in names)


def most_at_once(periods: list[Any]) -> int:
    changes = sorted(change for start, end in periods for change in ((start, 1), (end, -1)))
    return max(itertools.accumulate(step for _, step in changes))


@scenario
def holder_and_waiters(run: Run) -> None:
    holder, waiter, name = run.client(), run.client(), run.name
    start = time.monotonic()
    holder.call("lock", name)
    for count, client in enumerate((waiter, holder), 1):
        client.start("lock", name)
        run.await_waiters(count)
    until(lambda: waiter.call("inspect", name)[-1][2] > 0.1)
    labels, principals, times = zip(*waiter.call("inspect", name), strict=True)
    equal(labels, tuple(f"{socket.gethostname()}:{client.process.pid}" for client in (holder, waiter, holder)))
    equal(set(principals), {run.servers.principal})
    assert all(0.1 < each < time.monotonic() - start + 1 for each in times) and times[1] >= times[2], times


@scenario
def label_in_the_url(run: Run) -> None:
    holder = run.client(f"{run.servers.url()}&label=night%20%22job%22")
    holder.call("lock", run.name)
    equal(holder.call("inspect", run.name)[0][0], 'night "job"')


@heavy_scenario
def crowd_with_odd_labels(run: Run) -> None:
    client, name = run.client(), "crowd"

    def enqueue() -> None:
        commands = run.servers.raw.pipeline(transaction=False)
        for number in range(1 + CROWD):
            commands.client_setname(f"{number} \"a\" 'b' \\ é\r\n+OK\r\n\x1b[31m")
            commands.execute_command("FG.ACQUIRE", name, 60_000, "WAIT", 60_000, "ID", secrets.token_hex(), "BLOCK", 0)
        commands.client_setname("").execute()

    run.once(enqueue)
    labels = [label for label, _, _ in client.call("inspect", name)]
    equal([int(label.split()[0]) for label in labels], list(range(1 + CROWD)))
    for label in labels:
        assert "\"a\" 'b' \\ é" in label and label.endswith("[31m"), label
        assert not set(label) & set("\r\n\x1b"), label


@scenario
def permits_go_to_waiters_in_order(run: Run) -> None:
    holder, first, name = run.client(), run.client(), run.name
    equal([holder.call("permit", name, permits=3, timeout=0) for _ in range(3)], [0, 1, 2])
    equal(first.error("permit", name, permits=3, timeout=0), "LockTaken")
    holder.call("write", f"{name}/2", payloads=["old"])
    earlier = first.start("permit", name, permits=3)
    await_queued(run, name, 1)
    later = holder.start("permit", name, permits=3)
    await_queued(run, name, 2)
    first.pause()
    holder.call("release", f"{name}/2")
    equal(holder.error("permit", name, permits=3, timeout=0), "LockTaken")  # It does not overtake.
    first.resume()
    equal(first.result(earlier), 2)
    equal(first.call("write", f"{name}/2", payloads=["new"]), 1)
    holder.call("release", f"{name}/1")
    equal(holder.result(later), 1)
    await_queued(run, name, 0)


@scenario
def waiters_take_free_slots_while_the_queue_is_slow(run: Run) -> None:
    holder, first, others, name = run.client(), run.client(), run.client(), run.name
    equal([holder.call("permit", name, permits=4) for _ in range(4)], [0, 1, 2, 3])
    holder.call("lock", f"{name}/queue")
    early = first.start("permit", name, permits=4)
    await_queued(run, name, 2)
    until(lambda: holder.call("inspect", f"{name}/queue")[1][2] > 1)
    late = [others.start("permit", name, permits=4) for _ in range(2)]
    await_queued(run, name, 4)
    for slot in (0, 1):
        holder.call("release", f"{name}/{slot}")
    equal(first.result(early), 1)
    for slot in (2, 3):
        holder.call("release", f"{name}/{slot}")
    equal(sorted(map(others.result, late)), [2, 3])
    await_queued(run, name, 1)


@scenario
def idle_semaphore_leaves_nothing(run: Run) -> None:
    client, name = run.client(), run.name
    for permits in (2, 3):
        equal([client.call("permit", name, permits=permits) for _ in range(2)], [0, 1])
        equal(client.error("permit", name, permits=1), "PermitsMismatch")
        equal(
            client.call("leases", f"{name}/"),
            [f"{name}/{each}" for each in (0, 1, f"~00{permits}000", f"~00{permits}001")],
        )
        for slot in (0, 1):
            client.call("release", f"{name}/{slot}")
        until(lambda: not client.call("leases", f"{name}/"), timeout=5)
    equal(client.call("last", f"{name}/permits"), None)

    equal([client.call("permit", name, permits=2) for _ in range(2)], [0, 1])
    equal(client.error("change_permits", name, permits=1, timeout=0.1), "LockTaken")
    equal(client.call("last", f"{name}/permits"), "permits=1 slots=2")


@scenario
def first_reduction_fences_former_holders(run: Run) -> None:
    client, raw = run.client(), run.servers.raw
    claimed, written = f"{run.name}/claimed".ljust(120, "n"), f"{run.name}/written"
    client.call("permit", claimed, permits=3)
    for name in (claimed, written):
        ticket = raw.execute_command("FG.ACQUIRE", f"{name}/2", 60_000)[0]
        if name == written:
            raw.execute_command("FG.APPEND", ticket, "*", "early")
        raw.execute_command("FG.RELEASE", ticket)
        client.call("change_permits", name, permits=1)
        with suppress(redis.ResponseError):
            raw.execute_command("FG.APPEND", ticket, "*", "late")
        equal(client.call("last", f"{name}/2"), "early" if name == written else None)


@heavy_scenario
def leases_of_several_pages(run: Run) -> None:
    client, name = run.client(), "listed"
    run.once(lambda: client.call("lock_many", name, tasks=1001))
    names = sorted(f"{name}/{index}" for index in range(1001))
    equal(client.call("leases", f"{name}/"), names)
    assert set(client.call("leases", "")) >= set(names)
    run.barrier.wait()


@scenario
def no_call_waits_for_its_own_caller(run: Run) -> None:
    client = run.client(f"{run.servers.url()}&timeout=3s")
    inners = ("lock", "set", "permit", "change")
    for call in [client.start("nest", f"{run.name}/{each}", inner=each) for each in inners]:
        equal(client.failure(call), "Other")
        assert "itself" in client.last_message or "its own" in client.last_message, client.last_message
    until(lambda: not client.call("leases", f"{run.name}/"), timeout=5)


@scenario
def paused_holder_of_a_slot(run: Run) -> None:
    holder, successor, name, slot = run.client(), run.client(), run.name, f"{run.name}/1"
    successor.call("permit", name, permits=2)
    equal(holder.call("permit", name, permits=2, ttl=TTL), 1)
    holder.call("write", slot, payloads=["old"])
    holder.pause()
    equal(successor.call("permit", name, permits=2), 1)
    successor.call("write", slot, payloads=["new"])
    holder.resume()
    equal(holder.error("write", slot, payloads=["late"]), "LockLost")
    equal(holder.result(f"lost {slot}"), "LEASE_LOST")
    equal(successor.payloads(slot), ["old", "new"])


@scenario
def unreachable_and_revoked_slots(run: Run) -> None:
    (relay, client), name = run.relayed_client("&timeout=3s&ttl=1h"), run.name
    relay.unreachable = f"{name}/0".encode()
    equal(client.call("permit", name, permits=2), 1)
    equal(client.error("permit", name, permits=2, timeout=0.2), "Unreachable")
    run.servers.raw.execute_command("FG.RELEASE", relay.earlier_ticket, "AFTER", 1)  # The latest is the claim's.
    equal(client.call("permit", name, permits=2), 1)  # This gate still believes that it holds the slot.

    relay.unreachable = f"{name}/claim/~001000".encode()
    equal(client.call("permit", f"{name}/claim", permits=1), 0)


@scenario
def number_of_permits_changes(run: Run) -> None:
    client, name = run.client(), run.name
    client.call("permit", name, permits=1)
    equal(client.error("permit", name, permits=3), "PermitsMismatch")
    assert "permits=1 requested=3" in client.last_message, client.last_message
    waits = [client.start("permit", name, permits=1) for _ in range(2)]
    await_queued(run, name, 2)
    client.call("change_permits", name, permits=3)
    equal(sorted(client.result(wait) for wait in waits), [1, 2])
    equal({client.error("permit", name, permits=other, timeout=0) for other in (1, 4)}, {"PermitsMismatch"})

    wait = client.start("permit", name, permits=3)
    await_queued(run, name, 1)
    equal(client.error("change_permits", name, permits=1, timeout=0.3), "LockTaken")
    equal(client.call("last", f"{name}/permits"), "permits=1 slots=3")
    client.call("release", f"{name}/1")
    equal(client.failure(wait), "PermitsMismatch")
    change = client.start("change_permits", name, permits=1)
    until(lambda: run.servers.lease(f"{name}/2", "waiters"))
    client.call("release", f"{name}/2")
    client.result(change)
    equal(client.call("last", f"{name}/permits"), "permits=1 slots=1")
    until(lambda: not any(run.remaining(f"{name}/{suffix}") for suffix in (1, 2, "queue")), timeout=5)

    client.call("lock", f"{name}/permits", timeout=0)
    client.call("write", f"{name}/permits", payloads=["permits=2 slots=1"])
    equal(client.error("permit", name, permits=2), "InvalidRequest")
    for wrong_name, permits in ((name, 0), (name, 1001), (name, 1.5), ("", 1), ("é" * 61, 1)):
        equal(client.error("permit", wrong_name, permits=permits), "Other")


@scenario
def ended_waits_for_a_permit_or_a_set_leave_no_lease(run: Run) -> None:
    (relay, waiter), holder, name = run.relayed_client("&ttl=1h"), run.client(), run.name
    free, slot, queue = f"{name}/!", f"{name}/0", f"{name}/queue"
    holder.call("permit", name, permits=1)
    for limit, error in (("timeout", "LockTaken"), ("cancel_after", "Cancelled")):
        equal(waiter.error("permit", name, permits=1, **{limit: 0.3}), error)
        equal(waiter.error("lock_all", name, names=[slot, free], **{limit: 0.3}), error)
    until(lambda: not (run.remaining(free) or run.remaining(queue) or run.servers.lease(slot, "waiters")), timeout=5)

    # The gate closes between a slot's grant and the check that follows it.
    relay.blocks.clear()
    waits = [waiter.start("permit", name, permits=1)]
    until(lambda: name in relay.blocks)
    relay.delays[b"FG.GET"] = 3600
    holder.call("release", slot)
    until(lambda: run.remaining(slot))
    waits.append(waiter.start("lock_all", name, names=[slot, free]))
    until(lambda: run.servers.lease(slot, "waiters"))
    waiter.call("close")
    equal([waiter.failure(wait) for wait in waits], ["Other", "Other"])
    equal([run.remaining(each) for each in (free, slot, queue)], [0, 0, 0])


@scenario
def set_is_acquired_and_lost_as_a_whole(run: Run) -> None:
    (relay, client), name = run.relayed_client(), run.name
    # UTF-16 has the last two in the other order.
    first, second, third = names = [f"{name}/{suffix}" for suffix in ("a", "\uffe5", "\U0001f512")]

    def end_latest_lease() -> None:
        run.servers.raw.execute_command("FG.RELEASE", relay.ticket, "AFTER", 1)

    client.call("lock", third)
    equal(client.error("lock_all", name, names=names, timeout=0), "LockTaken")
    equal((run.remaining(first), run.remaining(second)), (0, 0))

    wait = client.start("lock_all", name, names=[third, first, second, first], ttl=2 * TTL)
    until(lambda: run.servers.lease(third, "waiters"))
    token = run.servers.lease(second, "token")
    end_latest_lease()
    until(lambda: run.servers.lease(second, "token") > token)  # It has started again.
    client.call("release", third)
    equal(client.result(wait), names)

    equal(client.call("write_member", name, member=first, payload="held"), 0)
    equal(client.call("holds_all", name), True)
    end_latest_lease()
    equal(client.result(f"lost {name}"), "LEASE_LOST")
    equal(client.error("write_member", name, member=first, payload="late"), "LockLost")
    equal(client.call("holds_all", name), False)
    client.call("release_all", name)
    equal((run.remaining(first), run.remaining(second)), (0, 0))

    client.call("lock_all", name, names=names, ttl=3600)
    end_latest_lease()
    equal(client.error("release_all", name), "LockLost")
    equal((run.remaining(first), run.remaining(second)), (0, 0))
    equal(client.error("lock_all", name, names=[]), "Other")


@heavy_scenario
def languages_exclude_each_other(run: Run) -> None:
    client, name, permits = run.client(), "shared", len(KINDS)
    run.barrier.wait()
    slot = client.call("permit", name, permits=permits)
    equal(sorted(run.gather(slot)), list(range(permits)))
    program = ["sh", "-c", "echo $FENCEGATE_SLOT; exec cat"]
    java = run.once(lambda: run.servers.spawn("lock", name, f"--permits={permits}", "--", *program))
    await_queued(run, name, 1)
    run.barrier.wait()
    if slot == 2:
        client.call("release", f"{name}/2")
    assert java.stdout
    equal(run.once(java.stdout.readline), "2\n")
    if slot != 2:
        client.call("release", f"{name}/{slot}")

    periods = run.gather(client.call("share", name, permits=permits, tasks=TASKS))
    assert most_at_once([period for each in periods for period in each]) <= permits - 1
    equal(total(client, [f"{name}/{each}" for each in range(permits)]), len(KINDS) * TASKS)
    equal(client.call("last", f"{name}/2"), None)
    run.once(lambda: java.communicate(timeout=TIMEOUT))
    equal((java.returncode, run.remaining(f"{name}/2")), (0, 0))

    names = [f"{name}/{suffix}" for suffix in ("a", "b", "\uffe5", "\U0001f512")]
    turn = KINDS.index(run.kind)
    orders = (names[turn:] + names[:turn], names[::-1])
    run.gather([client.result(key) for key in [client.start("count_all", names=each, tasks=5) for each in orders]])
    equal({client.call("last", each) for each in names}, {str(len(KINDS) * 2 * 5)})


@scenario_with(is_heavy=True, needs_hosts=True)
def host_dies_under_permits_and_sets(run: Run) -> None:
    hosts, name = run.servers, run.name
    assert isinstance(hosts, Hosts)
    victim = run.once(hosts.leader)
    ports = hosts.ports[victim:] + hosts.ports[:victim]
    run.once(lambda: hosts.use_proxy(ports[-1]))
    holder, waiter, names = run.client(hosts.url(*ports)), run.client(hosts.url(*ports)), [f"{name}/a", f"{name}/b"]
    equal([holder.call("permit", name, permits=2) for _ in range(2)], [0, 1])
    holder.call("lock_all", name, names=names)
    first = waiter.start("permit", name, permits=2)
    await_queued(run, name, 1)
    second = waiter.start("permit", name, permits=2)
    await_queued(run, name, 2)
    set_wait = waiter.start("lock_all", name, names=[*names[::-1], f"{name}/!"])
    until(lambda: hosts.lease(names[0], "waiters"))

    run.once(hosts.processes[victim].kill)
    run.once(hosts.processes[victim].wait)
    equal(holder.error("permit", name, permits=2, timeout=15), "LockTaken")
    equal(holder.call("write", f"{name}/1", payloads=["old"]), 0)
    equal(holder.call("write_member", name, member=names[1], payload="old"), 0)
    for slot, wait in ((1, first), (0, second)):
        holder.call("release", f"{name}/{slot}")
        equal(waiter.result(wait), slot)
    holder.call("release_all", name)
    waiter.result(set_wait)
    equal(waiter.call("write", f"{name}/1", payloads=["new"]), 1)
    equal(waiter.call("write_member", name, member=names[1], payload="new"), 1)
    run.once(lambda: hosts.start(victim))
