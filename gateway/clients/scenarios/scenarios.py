"""Scenarios of locks, writes and reads, of proxies that fail, and of logins."""

import os
import re
import ssl
import subprocess
import sys
import textwrap
import time
from pathlib import Path
from urllib.parse import quote

from client import TIMEOUT, Failed
from harness import TTL, Run, equal, heavy_scenario, scenario, scenario_with
from servers import until

ROOT = Path(__file__).resolve().parents[3]


@scenario
def writes_and_refusals(run: Run) -> None:
    client, name = run.client(), run.name
    token = client.call("lock", name)
    equal(client.call("holder", name), token)
    equal(client.call("write", name, payloads=["a"], if_next=0), 0)
    equal(client.error("write", name, payloads=["a"], if_next=0), "OffsetMismatch")
    equal(client.error("write", name, payloads=["b", "x" * 100_000]), "InvalidRequest")
    equal(client.call("write", name, payloads=["b", "ü\r\n"]), 1)
    equal(client.call("misuse", name), True)
    equal(client.payloads(name), ["a", "b", "ü\r\n"])
    equal(client.error("lock", name, timeout=0), "LockTaken")
    equal(client.error("lock", name, timeout=0.2), "LockTaken")
    equal(client.error("lock", "a\nb"), "InvalidRequest")
    client.call("release", name)
    equal(client.error("write", name, payloads=["late"]), "Other")
    assert int(client.call("lock", name, timeout=0)) > int(token)


@scenario
def paused_holder(run: Run) -> None:
    holder, successor, name = run.client(), run.client(), run.name
    holder.call("lock", name, ttl=TTL)
    equal(successor.error("lock", name, timeout=2 * TTL), "LockTaken")
    holder.call("write", name, payloads=["old"])
    holder.pause()
    successor.call("lock", name)
    equal(successor.call("write", name, payloads=["new"]), 1)
    holder.resume()
    equal(holder.result(f"lost {name}"), "LEASE_LOST")
    equal(holder.error("write", name, payloads=["late"]), "LockLost")
    holder.call("release", name)
    equal(successor.call("write", name, payloads=["newer"]), 2)


@heavy_scenario
def holder_that_is_fenced_before_it_knows(run: Run) -> None:
    holder, successor, name = run.client(), run.client(), run.name
    holder.call("lock", name, ttl=3600)
    run.servers.command("revoke", name, *run.servers.operator)
    successor.call("lock", name)
    equal(holder.error("write", name, payloads=["late"]), "LockLost")
    equal(holder.result(f"lost {name}"), "STALE_TOKEN")
    equal(successor.payloads(name), [])


@heavy_scenario
def killed_proxy(run: Run) -> None:
    proxy, port = run.once(run.servers.start_proxy)
    url = run.servers.url(port, run.servers.port)
    holder, waiter, later, name = run.client(url), run.client(url), run.client(), run.name
    holder.call("lock", name, ttl=2 * TTL)
    first = waiter.start("lock", name)
    run.await_waiters(1)
    later.start("lock", name)
    run.await_waiters(2)
    run.barrier.wait()
    writes = [holder.start("write", name, payloads=[str(i)]) for i in range(100)]
    holder.result(writes.pop(0))
    run.once(proxy.kill)
    for write in writes:
        holder.result(write)
    equal(sorted(map(int, holder.payloads(name))), list(range(100)))
    time.sleep(2 * TTL)
    equal(holder.call("is_held", name), True)
    holder.call("release", name)
    equal(waiter.result(first), later.call("holder", name))


@scenario
def stopping_proxy(run: Run) -> None:
    relay, name = run.relay(), run.name
    client = run.client(run.servers.url(relay.port, run.servers.port))
    client.call("lock", name)
    relay.close_connections()
    equal(run.client().payloads(name), [])
    equal(client.call("write", name, payloads=["once"]), 0)
    equal(relay.commands[b"FG.APPEND"], 0)


@scenario
def silent_proxy(run: Run) -> None:
    relay, name = run.relay(), run.name
    client = run.client(run.servers.url(relay.port, run.servers.port) + "&timeout=6s")
    client.call("lock", name)
    client.call("last", name)  # It opens the connection for records.
    relay.is_silent = True
    equal(client.call("write", name, payloads=["once"]), 0)
    equal(client.payloads(name), ["once"])


@scenario
def slow_commit(run: Run) -> None:
    relay, name = run.relay(), run.name
    client = run.client(run.servers.url(relay.port))
    client.call("lock", name)
    relay.delays[b"FG.APPEND"] = 4
    equal(client.call("write", name, payloads=["once"]), 0)
    equal(relay.commands[b"FG.APPEND"], 1)


@scenario
def slow_commit_of_a_repeated_write(run: Run) -> None:
    relay, client = run.relayed_client()
    client.call("lock", run.name)
    relay.delays[b"FG.APPEND"] = 60
    write = client.start("write", run.name, payloads=["once"])
    until(lambda: relay.commands[b"FG.APPEND"])
    pings = relay.commands[b"PING"]
    until(lambda: relay.commands[b"PING"] > pings)  # The gate probes a proxy that has not replied.
    relay.delays[b"FG.APPEND"] = 4
    equal(client.result(write), 0)
    equal(relay.commands[b"FG.APPEND"], 2)


@scenario
def acquire_that_a_proxy_delays(run: Run) -> None:
    relay, name = run.relay(), run.name
    client = run.client(run.servers.url(relay.port, run.servers.port) + "&timeout=6s")
    relay.flowing.clear()
    client.call("lock", name, ttl=3600, timeout=30)
    client.call("release", name)
    client.call("burst", name, tasks=140)
    relay.flowing.set()
    until(lambda: relay.delayed_replies)
    equal(client.call("holder", name), None)


@scenario
def write_in_doubt_for_longer_than_the_timeout(run: Run) -> None:
    relay, name = run.relay(), run.name
    client = run.client(run.servers.url(relay.port) + "&timeout=3s")
    client.call("lock", name)
    client.call("last", name)  # It opens the connection for records.
    relay.is_silent = True
    write = client.start("write", name, payloads=["once"])
    outage_end = time.monotonic() + 4
    until(lambda: time.monotonic() > outage_end)
    relay.is_silent = False
    equal(client.result(write), 0)
    equal(client.call("write", name, payloads=["next"]), 1)
    equal(client.payloads(name), ["once", "next"])


@scenario
def write_without_any_reply(run: Run) -> None:
    relay, name = run.relay(), run.name
    client = run.client(run.servers.url(relay.port) + "&timeout=3s")
    client.call("lock", name, ttl=2 * TTL)
    client.call("last", name)  # It opens the connection for records.
    relay.is_silent = True
    equal(client.error("write", name, payloads=["unknown"]), "InDoubt")
    relay.is_silent = False
    equal(client.error("write", name, payloads=["unknown"]), "LockLost")
    client.call("release", name)
    client.call("lock", name)
    equal(client.payloads(name), ["unknown"])


@scenario
def lost_reply_to_each_command(run: Run) -> None:
    relay, name = run.relay(), run.name
    commands = (b"MULTIPLEX", b"ACQUIRE", b"APPEND", b"RENEW", b"READ", b"GET", b"HOLDER", b"CANCEL", b"RELEASE")
    relay.losses = [b"PING", b"AUTH", *(b"FG." + command for command in commands)]
    client = run.client(run.servers.url(relay.port))
    token = client.call("lock", name, ttl=2 * TTL, timeout=0)
    equal(client.call("write", name, payloads=["a", "a"]), 0)
    equal(client.call("write", name, payloads=["a"]), 2)
    equal((client.payloads(name), client.call("last", name), client.call("holder", name)), (["a"] * 3, "a", token))
    equal(client.error("lock", name, cancel_after=0.3), "Cancelled")
    until(lambda: relay.losses == [b"FG.RELEASE"])
    equal(client.call("is_held", name), True)
    client.call("release", name)
    equal((relay.losses, client.call("holder", name)), ([], None))


@scenario
def killed_waiter(run: Run) -> None:
    holder, killed, later, name = run.client(), run.client(), run.client(), run.name
    holder.call("lock", name)
    killed.start("lock", name)
    run.await_waiters(1)
    acquire = later.start("lock", name)
    run.await_waiters(2)
    killed.kill()
    equal(holder.error("lock", name, timeout=0.2), "LockTaken")
    holder.call("release", name)
    successor = holder.call("holder", name)
    equal(later.result(acquire), successor)


@scenario
def cancelled_waiter(run: Run) -> None:
    holder, waiter, name = run.client(), run.client(), run.name
    holder.call("lock", name)
    equal(waiter.error("lock", name, ttl=3600, cancel_after=0.5), "Cancelled")
    holder.call("release", name)
    holder.call("lock", name, timeout=5)


@scenario
def waiter_that_is_cancelled_after_its_grant(run: Run) -> None:
    relay, name = run.relay(), run.name
    observer, waiter = run.client(), run.client(run.servers.url(relay.port))
    relay.is_silent = True
    acquire = waiter.start("lock", name, ttl=3600, minimum_hold=3600, cancel_after=2)
    until(lambda: relay.dropped_replies and observer.call("holder", name))
    relay.is_silent = False
    equal(waiter.failure(acquire), "Cancelled")
    observer.call("lock", name)


@scenario
def forked_worker(run: Run) -> None:
    client, name = run.client(), run.name
    client.call("lock", name, ttl=2 * TTL)
    # A child of Node inherits no objects.
    inherited = [] if run.kind == "node" else ["LockLost", "ok", "ok"]
    equal(client.call("fork", name), ["LockTaken", "ok", *inherited])
    time.sleep(2 * TTL)
    equal(client.call("write", name, payloads=["parent"]), 0)


@scenario
def blocked_event_loop(run: Run) -> None:
    client, other, name = run.client(), run.client(), run.name
    client.call("lock", name, ttl=2 * TTL)
    waiting = other.start("lock", name, timeout=3 * TTL)
    client.call("block", seconds=3 * TTL)
    equal(other.failure(waiting), "LockTaken")
    equal(client.call("write", name, payloads=["kept"]), 0)


@scenario
def follower(run: Run) -> None:
    relay, name = run.relay(), run.name
    writer, reader = run.client(), run.client(run.servers.url(relay.port))
    writer.call("lock", name)
    for _ in range(3):
        writer.call("write", name, payloads=["old"] * 900)
    records = reader.call("read", name)
    equal([offset for offset, _, _ in records], list(range(2700)))
    equal(len(reader.call("read", name, bookmark=records[-3][2])), 2)
    following = reader.start("follow", name, bookmark=reader.call("bookmark", name))
    for payload in "abc":
        relay.losses.append(b"FG.READ")
        writer.call("write", name, payloads=[payload])
        equal(reader.result(f"record {name}"), payload)
    writer.call("release", name)
    run.servers.raw.execute_command("FG.DELETE", run.servers.raw.execute_command("FG.ACQUIRE", name, 1000)[0], "ONCE")
    equal(reader.failure(following), "HistoryChanged")


@scenario
def election(run: Run) -> None:
    first, second, name = run.client(), run.client(), run.name
    first.start("lead", name, ttl=TTL)
    tokens = [first.result(f"elected {name}")]
    second.start("lead", name, ttl=TTL)
    first.pause()
    tokens.append(second.result(f"elected {name}"))
    first.resume()
    second.kill()
    tokens.append(first.result(f"elected {name}"))
    equal(tokens, sorted(set(tokens), key=int))


@heavy_scenario
def tls_and_logins(run: Run) -> None:
    servers, certificate, key = run.servers, run.servers.certificate, run.servers.key
    proxy, port = run.once(lambda: servers.start_proxy(*servers.tls_settings, f"proxy.tls.client.ca={certificate}"))
    identity = f"cert={certificate}&key={key}"
    login = f"{servers.principal}:{quote(servers.secret, safe='')}@"
    anonymous = servers.anonymous_url().removeprefix("fencegate+")
    # The first handshake and login of a new JVM are slow.
    trusting = run.client(f"fencegate+tls://{login}127.0.0.1:{port}?ca={certificate}&{identity}&timeout=45s")
    trusting.call("lock", run.name)
    client = run.client("")
    # As some secret stores and shells write it: on one line, and with a byte order mark.
    joined, truncated = (servers.directory / f"{run.kind}.{suffix}" for suffix in ("joined", "truncated"))
    joined.write_text((key.read_text().strip() + certificate.read_text()).replace("\n", " "), "utf-8-sig")
    truncated.write_text(certificate.read_text() + certificate.read_text()[:100])
    client.call("connect", url=f"fencegate+tls://{login}127.0.0.1:{port}?ca={joined}&cert={joined}")
    commented = servers.directory / f"{run.kind}.commented"
    commented.write_text(textwrap.indent(certificate.read_text(), "# ") + certificate.read_text())
    client.call("connect", url=f"fencegate+tls://{login}127.0.0.1:{port}?ca={commented}&{identity}")
    cluster_secret = servers.directory / f"{run.kind}.secret"
    cluster_secret.write_text("fencegate-secret 1\nkey 00\n")
    utf16 = servers.directory / f"{run.kind}.utf16"
    utf16.write_text(certificate.read_text(), "utf-16")
    for url, advice in {
        f"tls://{login}127.0.0.1:{port}?ca={utf16}": "save it as UTF-8",
        f"tcp://{login}127.0.0.1:{port}?timeout=3s": "needs fencegate+tls://",
        f"tcp://127.0.0.1:{port}?credentials={cluster_secret}": "a cluster's secret file",
        anonymous: "Add credentials=FILE",
    }.items():
        client.error("connect", url=f"fencegate+{url}")
        assert advice in client.last_message, client.last_message
    for url, error in {
        f"tls://{login}127.0.0.1:{port}?{identity}&timeout=1s": "Unreachable",
        f"tls://{login}localhost:{port}?ca={certificate}&{identity}&timeout=1s": "Unreachable",
        f"tls://{login}127.0.0.1:{port}?ca={certificate}&timeout=1s": "Unreachable",
        f"tls://{login}127.0.0.1:{port}?ca={truncated}&{identity}": "Other",
        f"tls://{login}127.0.0.1:{port}?ca={certificate}&key={key}": "Other",
        anonymous.replace("://", f"://{servers.principal}:not-the-secret@"): "LoginRefused",
        anonymous: "LoginRefused",
        f"tcp://{login}127.0.0.1:{run.servers.port}?ca={certificate}": "Other",
    }.items():
        equal((url, client.error("connect", url=f"fencegate+{url}")), (url, error))
    if run.kind == "sync":  # Only this driver can resolve these names.
        joined.write_bytes(ssl.PEM_cert_to_DER_cert(certificate.read_text()))
        for host, refusal in {"shop_locks": None, "other_locks": "Unreachable"}.items():
            client.call("alias", host)
            connect = client.start(
                "connect", url=f"fencegate+tls://{login}{host}:{port}?ca={joined}&{identity}&timeout=3s"
            )
            equal(client.failure(connect) if refusal else client.result(connect), refusal)
        assert client.last_message.startswith("UNREACHABLE The proxy's certificate is refused"), client.last_message
    run.once(proxy.terminate)


@scenario
def invalid_url_parameters(run: Run) -> None:
    client, host = run.client(""), f"127.0.0.1:{run.servers.port}"
    for url, wanted in {
        f"{host}?order=Listed": "order must be random or listed",
        f"alice:hidden@{host}?oder=listed": "Unknown URL parameter 'oder'",
        f"{host}?label=a%0Ab": "without control characters",
        f"{host}?order": "order has no value",
        f"{host}?order=": "order has no value",
        f"{host}?ttl=1s&ttl=2s": "ttl is given twice",
        **{f"{host}?ttl={ttl}": "must be a duration like" for ttl in ("30", "30m1h", "100.5ms", "25h", "PT")},
        f"alice:a?hidden&b@{host}": "write ? in a secret as %3F",
    }.items():
        message = "no failure"
        try:
            client.call("connect", url=f"fencegate+tcp://{url}")
        except Failed as failed:
            message = failed.args[1]
        assert wanted in message, message
        assert "hidden" not in message, message


@scenario
def durations_in_the_url(run: Run) -> None:
    client = run.client("")
    for text, ttl_ms in {"1h30m": 5_400_000, "1h%2030MIN": 5_400_000, "16.1s": 16_100, "PT30.25S": 30_250}.items():
        client.call("connect", url=f"{run.servers.url()}&ttl={text}")
        client.call("lock", run.name)
        equal(run.servers.lease(run.name, "ttlMs"), ttl_ms)
        client.call("release", run.name)


@scenario
def rotated_login(run: Run) -> None:
    relay, name, file = run.relay(), run.name, run.servers.directory / f"{run.kind}.login"
    url = f"{run.servers.anonymous_url(relay.port)}&credentials={file}&timeout=45s"
    relay.secrets = [b"first"]
    file.write_text("alice:first")
    client = run.client(url)
    client.call("lock", name, ttl=3600)

    def write_with_new_login() -> int:
        relay.losses.append(b"FG.APPEND")
        return client.start("write", name, payloads=["kept"])

    file.unlink()
    client.result(write_with_new_login())
    for unusable in ("", "ali", "alice:", "alice:sec", "bob:second", "alice:second"):
        file.write_text(unusable)
        client.result(write_with_new_login())
    equal(run.client("").error("connect", url=url), "LoginRefused")

    relay.secrets, relay.refusals = ["thi\u00a0rd".encode()], 0
    write = write_with_new_login()
    until(lambda: relay.refusals >= 3)
    file.write_text("alice:thi\u00a0rd", "utf-8-sig")
    equal(client.result(write), 7)
    client.call("release", name)
    equal(client.call("holder", name), None)


@scenario_with(("sync", "node"))
def examples_of_the_manual(run: Run) -> None:
    language, command = ("js", ["node", "--input-type=module"]) if run.kind == "node" else ("python", [sys.executable])
    pages = (ROOT / "README.md").read_text() + (ROOT / "docs/develop/other-languages.md").read_text()
    examples = re.findall(rf"^```{language}\n(.*?)^```", pages, re.DOTALL | re.MULTILINE)
    assert len(examples) >= 2
    for example in examples:
        source = example if "import " in example else f"import fencegate\nurl = None\n{example}"
        environment = os.environ | {"FENCEGATE_URL": run.servers.url()}
        directory = Path(os.environ["NODE_DRIVER"]).parent
        subprocess.run(command, input=source, text=True, env=environment, cwd=directory, check=True, timeout=TIMEOUT)
