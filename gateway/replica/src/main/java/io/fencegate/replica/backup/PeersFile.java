package io.fencegate.replica.backup;

import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.replica.transfer.Peers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code peers} beside a running member's journal, from which a backup learns the members' addresses. Its
 * first line has the cluster ID and the member ID, and each further line a member's host and TCP port. A member runs
 * without it too.
 */
public final class PeersFile {
    private static final Logger LOGGER = LoggerFactory.getLogger(PeersFile.class);
    private static final int LENGTH_MAX = 4096;

    private final Path file;

    /** Locates the file for a journal directory, without opening it. */
    public PeersFile(final Path journal) {
        file = journal.toAbsolutePath().normalize().resolveSibling("peers");
    }

    /** Replaces the file, or logs why it cannot. */
    public void write(final Peers peers) {
        final StringBuilder text = new StringBuilder(peers.clusterId() + " " + peers.memberId() + "\n");
        peers.addresses().forEach(address -> text.append(address.getHostString() + " " + address.getPort() + "\n"));
        try {
            SyncedFile.replace(file, text.toString());
        } catch (final IOException e) {
            LOGGER.warn("cannot write the members' addresses, so backups cannot be confirmed as complete: {}", file, e);
        }
    }

    /** Returns whether the member runs, or has not stopped cleanly. */
    public boolean exists() {
        return Files.exists(file);
    }

    public void delete() throws IOException {
        Files.deleteIfExists(file);
    }

    /** Returns nothing if the file is missing or damaged. */
    Optional<Peers> read() {
        try {
            final List<String[]> lines = FileCopy.readStart(file, LENGTH_MAX)
                    .lines()
                    .map(line -> line.split(" "))
                    .toList();
            if (lines.size() < 2 || lines.stream().anyMatch(words -> words.length != 2)) {
                return Optional.empty();
            }
            final List<InetSocketAddress> addresses = lines.stream()
                    .skip(1)
                    .map(words -> InetSocketAddress.createUnresolved(words[0], Integer.parseInt(words[1])))
                    .toList();
            final int memberId = Math.floorMod(Integer.parseInt(lines.get(0)[1]), addresses.size());
            return Optional.of(new Peers(Long.parseLong(lines.get(0)[0]), memberId, addresses));
        } catch (final IOException | IllegalArgumentException unusable) {
            return Optional.empty();
        }
    }
}
