package io.fencegate.replica.transfer;

import io.fencegate.journal.JournalReport;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/**
 * Keeps a copy of a member's journal up to date, for a host that is about to join. The first pass copies and verifies
 * everything. Each later one costs only what has been written since, so the last fits into a resize's pause.
 *
 * <p>One thread at a time makes passes; another may close it.
 */
public final class JournalMirror implements AutoCloseable {
    private final MemberJournalFiles files;
    private final InetSocketAddress donor;
    private final long clusterId;
    private final JournalReceiver receiver;
    private boolean isVerified;

    /**
     * Connects to nothing yet.
     *
     * @param files of the joining member
     * @param donor the address of a member's {@link JournalServer}
     * @param clusterId that member's
     * @param sealing authenticates the connection
     */
    public JournalMirror(
            final MemberJournalFiles files,
            final InetSocketAddress donor,
            final long clusterId,
            final Sealing sealing) {
        this.files = files;
        this.donor = donor;
        this.clusterId = clusterId;
        receiver = new JournalReceiver(sealing);
    }

    /**
     * Makes a pass. After a failure, close this and create another.
     *
     * @return the journal's last record if the donor's log is retired, and the copy has all of it; else
     *     {@link LogPoint#NONE}
     * @throws IOException if the donor does not respond, or the copy is damaged or cannot be written
     */
    public LogPoint update() throws IOException {
        final Path copy = files.copy();
        if (!isVerified) {
            new JournalDirectory(copy).make();
            receiver.connectForPasses(donor, clusterId);
        }
        final LogPoint end = receiver.pass(copy);
        if (!isVerified) {
            final JournalReport report = JournalVerifier.verify(copy);
            if (report.violation() != null) {
                throw new IOException(
                        "its journal is damaged: " + report.violation().getMessage());
            }
            isVerified = true;
        }
        return end;
    }

    @Override
    public void close() {
        receiver.close();
    }
}
