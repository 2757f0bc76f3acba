"""Scenarios in which the servers are out of reach, or a lock ends without its holder."""

from client import Client
from harness import TTL, Run, equal, heavy_scenario, scenario
from servers import until


@scenario
def outage_is_not_contention(run: Run) -> None:
    (relay, client), name = run.relayed_client("&timeout=3s"), run.name
    relay.is_silent = True
    patient = client.start("lock", f"{name}/patient")
    calls = [client.start("lock", name, timeout=timeout) for timeout in (0, 0.5) for _ in range(40)]
    calls += [client.start(op, name) for op in ("read", "last", "holder", "bookmark") for _ in range(20)]
    equal({client.failure(call) for call in calls}, {"Unreachable"})
    relay.is_silent = False
    client.result(patient)


@heavy_scenario
def grant_delay_is_not_contention(run: Run) -> None:
    servers = run.servers = run.once(lambda: run.servers.start_other(run.stack, "sequencer.grant.delay=1h"))
    relay, client, name = run.relay(), run.client(""), run.name
    relay.delays[b"FG.MULTIPLEX"] = 1  # The first wait then ends later at the sequencer than in the package.
    client.call("create", url=servers.url(relay.port))
    equal(client.error("lock", name, timeout=2), "Unreachable")
    relay.delays.clear()
    patient = client.start("permit", f"{name}/patient", permits=1)
    for timeout in (0, 0.3):
        equal(client.error("lock", name, timeout=timeout), "Unreachable")
        equal(client.error("lock_all", name, names=[name, f"{name}/b"], timeout=timeout), "Unreachable")
        equal(client.error("permit", name, permits=2, timeout=timeout), "Unreachable")
    equal(
        {client.failure(call) for call in [client.start("lock", name, timeout=1) for _ in range(40)]}, {"Unreachable"}
    )
    run.once(lambda: servers.command("sequencer", "grant-delay", "0s", *servers.operator))
    equal(client.result(patient), 0)
    run.barrier.wait()  # One of the kinds ends the servers.


@scenario
def proxy_of_an_earlier_release_is_refused(run: Run) -> None:
    relay = run.relay()
    relay.is_of_earlier_release = True
    refused = run.client("").error("connect", url=run.servers.url(relay.port))
    equal(refused, "Fencegate" if run.kind == "node" else "FencegateError")
    run.client(run.servers.url(relay.port, run.servers.port)).call("lock", run.name)


@scenario
def outage_loses_only_locks_with_a_shorter_ttl(run: Run) -> None:
    (relay, client), short = run.relayed_client(), f"{run.name}/short"
    client.call("lock", run.name)
    token = client.call("lock", short, ttl=TTL)
    relay.is_silent = True
    equal(client.result(f"lost {short}"), "LEASE_LOST")
    equal(client.error("release", short), "LockLost")
    relay.is_silent = False
    relay.close_connections()
    equal(client.call("write", run.name, payloads=["kept"]), 0)
    assert int(client.call("lock", short)) > int(token)


def check_lock_outlasts_its_ttl(run: Run, client: Client) -> None:
    equal(run.client().error("lock", run.name, timeout=3 * TTL), "LockTaken")
    equal(client.call("is_held", run.name), True)


@scenario
def renewals_go_on_while_no_login_is_checked(run: Run) -> None:
    (relay, client), name = run.relayed_client("&timeout=3s"), run.name
    client.call("lock", name, ttl=2 * TTL)
    client.call("block", seconds=2 * TTL)  # Node's renewal thread logs in.
    relay.delays.update(dict.fromkeys((b"AUTH", b"FG.GET", b"FG.READ"), 60))
    equal(client.error("last", name), "Unreachable")  # The gate has left its connections.
    check_lock_outlasts_its_ttl(run, client)
    client.call("block", seconds=3 * TTL)
    equal(client.call("is_held", name), True)


@scenario
def renewals_go_on_while_logins_fail_quickly(run: Run) -> None:
    (relay, client), name = run.relayed_client("&timeout=3s"), run.name
    client.call("lock", name, ttl=2 * TTL)
    relay.delays[b"FG.RENEW"] = 0.2
    relay.losses = [b"AUTH"] * 1000
    equal(client.error("last", name), "Unreachable")
    check_lock_outlasts_its_ttl(run, client)


@scenario
def login_may_take_longer_than_the_ttl(run: Run) -> None:
    (relay, client), name = run.relayed_client("&timeout=30s"), run.name
    client.call("lock", name, ttl=2 * TTL)
    client.call("write", name, payloads=["first"])
    relay.delays.update(dict.fromkeys((b"AUTH", b"CLIENT", b"FG.MULTIPLEX"), 3 * TTL))
    relay.losses = [b"FG.APPEND"]
    equal(client.call("write", name, payloads=["second"]), 1)
    until(lambda: relay.connections[0].is_closing())  # The former connection for leases.
    equal(client.call("is_held", name), True)


@scenario
def gate_without_a_lock_keeps_no_former_connection(run: Run) -> None:
    (relay, client), name = run.relayed_client("&timeout=3s"), run.name
    client.call("lock", name)
    relay.losses = [b"AUTH"] * 1000
    equal(client.error("last", name), "Unreachable")
    equal(relay.connections[0].is_closing(), False)
    client.start("release", name)
    until(lambda: relay.connections[0].is_closing())


@scenario
def loss_that_only_the_next_command_shows(run: Run) -> None:
    (relay, client), name = run.relayed_client(), run.name
    for op, arguments in (("release", {}), ("extend", {"ttl": 60})):
        client.call("lock", name, ttl=3600, renew=False)
        run.servers.raw.execute_command("FG.RELEASE", relay.ticket, "AFTER", 1)
        equal(client.error(op, name, **arguments), "LockLost")
        client.call("release", name)


@scenario
def unusable_proxies(run: Run) -> None:
    refusing, silent = run.relay(), run.relay()
    refusing.secrets = [b"another"]
    client = run.client(run.servers.url(refusing.port, silent.port, run.servers.port))
    silent.is_silent = True
    client.call("lock", run.name, timeout=4)


@scenario
def holder_outlives_the_only_host_of_its_url(run: Run) -> None:
    first, silent, second = run.relay(), run.relay(), run.relay()
    first.hosts = [silent.port, second.port]
    silent.is_silent = True
    client = run.client(run.servers.url(first.port) + "&timeout=6s")
    client.call("lock", run.name)
    first.is_silent = True
    equal(client.call("write", run.name, payloads=["moved"]), 0)
    client.call("release", run.name)
    equal((second.commands[b"FG.RELEASE"], silent.commands[b"AUTH"]), (1, 0))


@scenario
def no_command_waits_for_hosts_behind_a_balancer(run: Run) -> None:
    balancer, hidden = run.relay(), run.relay()
    balancer.hosts = [hidden.port]
    hidden.is_silent = True
    client = run.client(run.servers.url(balancer.port))
    client.call("lock", run.name)
    balancer.losses = [b"FG.APPEND"] * 3
    equal(client.call("write", run.name, payloads=["kept"]), 0)
    until(lambda: hidden.commands[b"FG.MULTIPLEX"])
    equal(set(+hidden.commands), {b"FG.MULTIPLEX"})


@scenario
def wrong_secret_while_a_proxy_is_down(run: Run) -> None:
    refusing, down = run.relay(), run.relay()
    refusing.secrets = [b"another"]
    down.losses = [b"AUTH"] * 100
    equal(run.client("").error("connect", url=run.servers.url(refusing.port, down.port)), "LoginRefused")


@scenario
def slow_link(run: Run) -> None:
    relay, client = run.relayed_client("&timeout=3s")
    payloads = ["x" * 1000] * 400
    client.call("lock", run.name, ttl=2 * TTL)
    relay.bytes_per_second = 125_000
    equal(client.call("write", run.name, payloads=payloads), 0)
    equal(client.payloads(run.name), payloads)
    equal((relay.commands[b"FG.APPEND"], client.call("is_held", run.name)), (1, True))


@heavy_scenario
def first_timed_acquire_over_a_long_link(run: Run) -> None:
    """The login and the acquire each take longer than the wait and its extra second."""
    relay, servers, client = run.relay(), run.servers, run.client("")
    relay.delays = dict.fromkeys((b"AUTH", b"FG.MULTIPLEX", b"FG.ACQUIRE"), 0.7)
    files = f"ca={servers.certificate}&credentials={servers.login}"
    client.call("create", url=f"fencegate+tls://127.0.0.1:{relay.open_distant_port(0.4)}?{files}")
    client.call("lock", run.name, timeout=0.01)
    equal(relay.commands[b"AUTH"], 1)
