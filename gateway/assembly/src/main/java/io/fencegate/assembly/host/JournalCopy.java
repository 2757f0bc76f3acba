package io.fencegate.assembly.host;

import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.transfer.JournalMirror;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/**
 * The copy of the journal on a host that a resize adds. It stays with one donor for as long as that works, because
 * members' files differ, and another donor means copying everything again.
 *
 * <p>One thread at a time updates it; another may close it.
 */
final class JournalCopy implements AutoCloseable {
    /** For a donor to apply the last entries of the log. */
    private static final long LAG_MAX_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final ResizeFiles resize;
    private final Sealing sealing;
    private volatile JournalMirror mirror;
    private String donor = "";

    JournalCopy(final ResizeFiles resize, final Sealing sealing) {
        this.resize = resize;
        this.sealing = sealing;
    }

    /**
     * Brings the copy up to date.
     *
     * @param donors hosts with an open journal, the best first
     * @param end of the retired log, which completes the copy; or {@link LogPoint#NONE} for one more pass
     * @throws AssemblyException UNREACHABLE if that fails with every donor
     */
    void update(final List<String> donors, final long gatewayCluster, final LogPoint end) {
        if (Files.exists(resize.nextJournal().journal())) {
            return;
        }
        final List<String> attempts = new ArrayList<>(donors);
        attempts.sort(Comparator.comparing(other -> !other.equals(donor)));
        if (mirror != null && donors.contains(donor)) {
            // The donor may have restarted since the last pass.
            attempts.add(0, donor);
        }
        String failure = "no old host has an open journal";
        for (final String other : attempts) {
            try {
                update(mirrorOf(other, gatewayCluster), end);
                return;
            } catch (final IOException | RuntimeException failed) {
                failure = "donor=" + other + " reason=" + FailureText.describe(failed);
                if (mirror == null) {
                    break;
                }
                close();
            }
        }
        throw new AssemblyException(FailureKind.UNREACHABLE, "cannot copy the journal: " + failure);
    }

    /** Ends a pass that is in progress, and the connection. A later update starts another. */
    @Override
    public void close() {
        final JournalMirror open = mirror;
        mirror = null;
        CloseHelper.close(open);
    }

    private void update(final JournalMirror current, final LogPoint end) throws IOException {
        LogPoint reached = current.update();
        if (end.equals(LogPoint.NONE)) {
            return;
        }
        final long startNs = System.nanoTime();
        while (!reached.equals(end)) {
            if (System.nanoTime() - startNs > LAG_MAX_NS) {
                throw new IOException("it has not applied the whole log");
            }
            LockSupport.parkNanos(RETRY_NS);
            reached = current.update();
        }
        close();
        resize.completeCopy();
    }

    private JournalMirror mirrorOf(final String host, final long gatewayCluster) {
        JournalMirror current = mirror;
        if (current == null || !host.equals(donor)) {
            close();
            final MemberAddress member = MemberAddresses.GATEWAY.parse(ClusterSettings.gatewayOf(host));
            current = new JournalMirror(
                    resize.nextJournal(),
                    InetSocketAddress.createUnresolved(member.host(), member.archivePort()),
                    gatewayCluster,
                    sealing);
            donor = host;
            mirror = current;
        }
        return current;
    }
}
