package io.fencegate.verification.upgrade;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLog;
import io.fencegate.client.connection.ReplicatedLog;
import io.fencegate.client.log.LogState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The state of a replicated log: the list of its records. As a program, it runs on the libraries of e52a50a0, takes over
 * a log, performs steps on it, and prints the entries.
 *
 * <p>Its arguments are the connection string, the log's name, and the steps. A step is {@code snapshot}, {@code
 * unfinished-snapshot}, {@code long} for {@link #LONG_ENTRIES}, or a batch of entries that commas separate.
 */
final class ReleasedLedger {
    /** They make a snapshot longer than one chunk. */
    static final List<String> LONG_ENTRIES = List.of("x".repeat(20_000), "y".repeat(20_000));

    private final List<String> entries = new ArrayList<>();
    private boolean failsToSave;

    public static void main(final String[] args) throws InterruptedException {
        final List<String> entries;
        try (FencegateConnection gate = FencegateConnection.connect(args[0])) {
            entries = lead(gate, args[1], List.of(args).subList(2, args.length));
        }
        System.out.println(String.join(",", entries));
    }

    /** Returns the entries after the steps. */
    static List<String> lead(final FencegateConnection gate, final String name, final List<String> steps)
            throws InterruptedException {
        final ReleasedLedger ledger = new ReleasedLedger();
        try (ReplicatedLog log = gate.log(name, ledger.state());
                HeldLog held = log.takeOver()) {
            for (final String step : steps) {
                switch (step) {
                    case "snapshot" -> held.snapshot();
                    case "unfinished-snapshot" -> ledger.abandonSnapshot(held);
                    case "long" -> held.append(LONG_ENTRIES.toArray(String[]::new));
                    default -> held.append(step.split(","));
                }
            }
            return log.query(() -> List.copyOf(ledger.entries));
        }
    }

    /** Returns the entries that a new standby finds. */
    static List<String> load(final FencegateConnection gate, final String name) throws InterruptedException {
        final ReleasedLedger ledger = new ReleasedLedger();
        try (ReplicatedLog log = gate.log(name, ledger.state())) {
            log.catchUp();
            return log.query(() -> List.copyOf(ledger.entries));
        }
    }

    private LogState state() {
        return LogState.ofText(entries::add, this::save, entries::clear);
    }

    private Stream<String> save() {
        if (!failsToSave) {
            return entries.stream();
        }
        return Stream.concat(entries.stream(), Stream.generate(() -> {
            throw new UnsupportedOperationException("the rest of the snapshot");
        }));
    }

    private void abandonSnapshot(final HeldLog held) {
        failsToSave = true;
        try {
            held.snapshot();
        } catch (final UnsupportedOperationException expected) {
            failsToSave = false;
        }
    }
}
