"""Scenarios in which a lock's writes share commands."""

from contextlib import suppress

from client import Failed
from harness import TTL, Run, equal, heavy_scenario, scenario, scenario_with
from servers import until

APPEND = b"FG.APPEND"
TOO_LARGE = "x" * 100_000


def numbers(count: int) -> list[str]:
    return [str(number) for number in range(count)]


@heavy_scenario
def sent_records_are_stored_once_and_in_order(run: Run) -> None:
    relay, client = run.relayed_client()
    name, records = run.name, numbers(10_000)
    client.call("lock", name)
    relay.delays[APPEND] = 0.05
    relay.losses += [APPEND, APPEND]
    client.call("send", name, payloads=records)
    equal(client.call("write", name, payloads=["after"]), len(records))
    client.call("send", name, payloads=["y" * 60_000] * 40)
    client.call("release", name)
    equal(run.client().payloads(name), [*records, "after", *["y" * 60_000] * 40])
    assert relay.commands[APPEND] < len(records) / 100, relay.commands[APPEND]


@scenario
def concurrent_writes_share_commands_and_keep_their_own_results(run: Run) -> None:
    relay, client = run.relayed_client()
    name, records = run.name, numbers(50)
    client.call("lock", name)
    relay.delays[APPEND] = 0.5
    offsets = client.call("write_each", name, payloads=records)
    assert relay.commands[APPEND] < len(records) / 5, relay.commands[APPEND]

    relay.delays[APPEND] = 0.1
    *others, refused, last = client.call("write_each", name, payloads=["a", "b", TOO_LARGE, "c"])
    equal(refused, "InvalidRequest")
    stored = client.payloads(name)
    equal([stored[offset] for offset in (*offsets, *others, last)], [*records, "a", "b", "c"])
    equal(len(stored), len(records) + 3)


@scenario
def nothing_follows_a_failed_send_until_the_flush(run: Run) -> None:
    client, name = run.client(), run.name
    client.call("lock", name)
    with suppress(Failed):  # A later send may already report it.
        client.call("send", name, payloads=["a", "b", TOO_LARGE, "after the gap"])
    equal(client.error("write", name, payloads=["late"]), "InvalidRequest")
    equal(client.error("send", name, payloads=["late"]), "InvalidRequest")
    equal(client.error("flush", name), "InvalidRequest")
    client.call("flush", name)
    equal(client.call("write", name, payloads=["c"]), 2)

    client.call("send", name, payloads=[TOO_LARGE])
    equal(client.error("release", name), "InvalidRequest")
    run.await_free()
    equal(client.payloads(name), ["a", "b", "c"])


@scenario_with(("asyncio", "node"))  # Their drivers make the calls in order.
def flush_lets_no_queued_write_follow_a_failed_send(run: Run) -> None:
    relay, client = run.relayed_client()
    name = run.name
    client.call("lock", name)
    relay.delays[APPEND] = 0.5
    client.call("send", name, payloads=[TOO_LARGE])
    queued = [client.start("write", name, payloads=["late"]), client.start("trim", name, before=0)]
    equal(client.error("flush", name), "InvalidRequest")
    equal([client.failure(call) for call in queued], ["InvalidRequest"] * 2)
    equal(client.call("write", name, payloads=["next"]), 0)


@scenario
def release_reports_sends_in_doubt(run: Run) -> None:
    relay, client = run.relayed_client("&timeout=1s")
    client.call("lock", run.name, ttl=TTL)
    relay.delays[APPEND] = 3600
    client.call("send", run.name, payloads=["a"])
    equal(client.error("release", run.name), "InDoubt")


@scenario_with(("asyncio",))
def write_that_is_cancelled_in_the_queue_is_not_stored(run: Run) -> None:
    relay, client = run.relayed_client("&timeout=1h")
    name = run.name
    client.call("lock", name)
    relay.delays[APPEND] = 2
    first = client.start("write", name, payloads=["first"])
    until(lambda: relay.commands[APPEND])
    cancelled = client.start("write", name, payloads=["cancelled"], cancel_after=0.1)
    last = client.start("write", name, payloads=["last"])
    equal(client.failure(cancelled), "Cancelled")
    equal([client.result(first), client.result(last)], [0, 1])
    equal(client.payloads(name), ["first", "last"])
