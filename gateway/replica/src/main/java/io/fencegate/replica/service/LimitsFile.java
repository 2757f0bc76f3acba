package io.fencegate.replica.service;

import io.fencegate.cluster.rules.LimitAgreement;
import io.fencegate.cluster.rules.TableLimits;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.GatewayConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.agrona.concurrent.Agent;

/**
 * Stores the limits that all members have in the file {@code limits} beside the journal, as two numbers. They then also
 * apply after all members have restarted, although one stays down. Without the file, as after a resize, a member uses its
 * own limits until it hears of lower ones.
 *
 * <p>The agent has a thread of its own.
 */
public final class LimitsFile implements Agent {
    static final long INTERVAL_MS = 500;

    private static final int LENGTH_MAX = 64;

    private final Path file;
    private final LimitAgreement agreement;
    private TableLimits stored;

    /** Reads the file, if there is one. */
    public LimitsFile(final GatewayConfig config, final int memberId, final int members) {
        file = config.journal().directory().toAbsolutePath().normalize().resolveSibling("limits");
        final FenceLimits own = config.fences();
        final TableLimits ownLimits = new TableLimits(own.resourcesMax(), own.nameBytesMax());
        stored = read().orElse(null);
        agreement = new LimitAgreement(memberId, members, ownLimits, stored == null ? ownLimits : stored);
    }

    /** {@return the agreement whose result is stored} */
    public LimitAgreement agreement() {
        return agreement;
    }

    @Override
    public int doWork() {
        final TableLimits agreed = agreement.agreed();
        if (agreed.equals(stored)) {
            return 0;
        }
        try {
            SyncedFile.replace(file, agreed.resources() + " " + agreed.nameBytes() + "\n");
            stored = agreed;
        } catch (final IOException diskFull) {
            // The next duty cycle tries again, and a member serves without the file.
        }
        return 0;
    }

    @Override
    public String roleName() {
        return "gate-limits";
    }

    private Optional<TableLimits> read() {
        try {
            final String text = FileCopy.readStart(file, LENGTH_MAX);
            if (!text.matches("[1-9]\\d{0,17} [1-9]\\d{0,17}\n")) {
                return Optional.empty();
            }
            final String[] numbers = text.strip().split(" ");
            return Optional.of(new TableLimits(Long.parseLong(numbers[0]), Long.parseLong(numbers[1])));
        } catch (final IOException missing) {
            return Optional.empty();
        }
    }
}
