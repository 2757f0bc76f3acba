"""The feed of a prefix."""

from harness import Run, equal, scenario


@scenario
def feed(run: Run) -> None:
    relay, prefix = run.relay(), run.name + "/"
    first, second, other = prefix + "a", prefix + "b", run.name + "-other"
    writer, reader = run.client(), run.client(run.servers.url(relay.port))
    for name in (first, second, other):
        writer.call("lock", name)
    start = reader.call("feed_bookmark", prefix)
    for name in (first, other, second, first):
        writer.call("write", name, payloads=["old"] * 900)
    reader.start("feed", prefix, bookmark=start)

    def take(count: int) -> list[list[object]]:
        records: list[list[object]] = []
        while len(records) < count:
            records += reader.result(f"page {prefix}")
        return records

    batches = ((first, 0), (second, 0), (first, 900))
    equal(take(2700), [["write", name, base + i, "old"] for name, base in batches for i in range(900)])
    for offset, payload in enumerate("abc", 900):
        relay.losses.append(b"FG.FEED")
        writer.call("write", second, payloads=[payload])
        equal(take(1), [["write", second, offset, payload]])
    writer.call("release", first)
    run.servers.raw.execute_command("FG.DELETE", run.servers.raw.execute_command("FG.ACQUIRE", first, 1000)[0], "ONCE")
    equal(take(1), [["deletion", first, -1, ""]])
    equal(reader.error("feed", other, bookmark=start), "InvalidRequest")
