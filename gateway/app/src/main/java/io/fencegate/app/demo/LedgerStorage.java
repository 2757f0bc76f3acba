package io.fencegate.app.demo;

import io.fencegate.app.process.LineMessage;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.LogState;
import io.fencegate.core.grant.Grant;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Keeps account balances in a log. It is a standby until {@link #open} takes the log over. A write is one atomic batch,
 * such as {@code alice=-10 bob=10}.
 *
 * <p>Not thread-safe.
 */
final class LedgerStorage implements DemoStorage {
    private final Map<String, Long> balances = new TreeMap<>();
    private final FencegateClient client;
    private final PolledLog log;
    private FencedWriter writer;

    LedgerStorage(final FencegateClient client, final String resource) {
        this.client = client;
        log = client.log(
                resource,
                LogState.ofText(
                        this::apply, () -> balances.entrySet().stream().map(Object::toString), balances::clear));
    }

    private void apply(final String entry) {
        final String[] parts = entry.split("=");
        balances.merge(parts[0], Long.valueOf(parts[1]), Long::sum);
    }

    @Override
    public LineMessage open(final Grant grant) {
        CloseHelper.close(writer);
        try {
            writer = client.open(grant);
            log.takeOver(writer);
            return state("opened");
        } catch (final RefusedException refused) {
            return FencedStorage.refusal(refused);
        }
    }

    @Override
    public LineMessage write(final String text) {
        try {
            final long offset = log.append(Stream.of(text.split(" "))
                    .map(entry -> entry.getBytes(StandardCharsets.UTF_8))
                    .toList());
            return state("accepted").with("offset", offset);
        } catch (final RefusedException refused) {
            return FencedStorage.refusal(refused);
        }
    }

    @Override
    public LineMessage execute(final String command) {
        return switch (command) {
            case "snapshot" -> LineMessage.of("accepted").with("offset", log.snapshot());
            case "state" -> {
                poll();
                yield state("state");
            }
            default -> DemoStorage.super.execute(command);
        };
    }

    @Override
    public void poll() {
        log.poll();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(log, writer);
    }

    private LineMessage state(final String type) {
        return LineMessage.of(type).with("balances", balances).with("nextOffset", log.nextOffset());
    }
}
