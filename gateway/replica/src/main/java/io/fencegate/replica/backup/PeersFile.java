package io.fencegate.replica.backup;

import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.replica.transfer.Peers;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code peers} beside a running member's journal, from which a backup learns the members' addresses. Its
 * first line has the cluster ID and the member ID, and each further line a member's host and TCP port. If the member
 * has seal keys, {@code #state} is followed by its {@link Sealing.State}, and each {@code #key} by a derived key that
 * allows only a backup's query. A member runs without the file too.
 *
 * <p>Thread-safe.
 */
public final class PeersFile {
    private static final Logger LOGGER = LoggerFactory.getLogger(PeersFile.class);
    private static final int LENGTH_MAX = 64 << 10;
    private static final String STATE = "#state";
    private static final String KEY = "#key";

    private final Path file;
    private String written = "";
    private boolean isDeleted;

    /** Locates the file for a journal directory, without opening it. */
    public PeersFile(final Path journal) {
        file = journal.toAbsolutePath().normalize().resolveSibling("peers");
    }

    /** Replaces the file if its content has changed, or logs why it cannot. It does nothing after {@link #delete}. */
    public synchronized void write(final Peers peers) {
        final StringBuilder text = new StringBuilder(peers.clusterId() + " " + peers.memberId() + "\n");
        peers.addresses().forEach(address -> text.append(address.getHostString() + " " + address.getPort() + "\n"));
        final List<SecretKey> keys = peers.sealing().keys(Peers.QUERY_PURPOSE);
        if (!keys.isEmpty()) {
            text.append(STATE + " " + peers.sealing().state() + "\n");
            keys.forEach(key -> text.append(KEY + " " + HexFormat.of().formatHex(key.getEncoded()) + "\n"));
        }
        if (isDeleted || written.contentEquals(text)) {
            return;
        }
        written = text.toString();
        try {
            SyncedFile.replace(file, written);
        } catch (final IOException e) {
            LOGGER.warn("cannot write the members' addresses, so backups cannot be confirmed as complete: {}", file, e);
        }
    }

    /** Returns whether the member runs, or has not stopped cleanly. */
    public boolean exists() {
        return Files.exists(file);
    }

    public synchronized void delete() throws IOException {
        isDeleted = true;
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
                    .filter(words -> !words[0].startsWith("#"))
                    .map(words -> InetSocketAddress.createUnresolved(words[0], Integer.parseInt(words[1])))
                    .toList();
            if (addresses.isEmpty()) {
                return Optional.empty();
            }
            final int memberId = Math.floorMod(Integer.parseInt(lines.get(0)[1]), addresses.size());
            return Optional.of(new Peers(Long.parseLong(lines.get(0)[0]), memberId, addresses, sealingOf(lines)));
        } catch (final IOException | IllegalArgumentException unusable) {
            return Optional.empty();
        }
    }

    private static Sealing sealingOf(final List<String[]> lines) {
        final List<SecretKey> keys = valuesOf(KEY, lines)
                .<SecretKey>map(hex -> new SecretKeySpec(HexFormat.of().parseHex(hex), "HmacSHA256"))
                .toList();
        return valuesOf(STATE, lines)
                .findFirst()
                .map(state -> Sealing.of(purpose -> keys, Sealing.State.valueOf(state)))
                .orElse(Sealing.NONE);
    }

    private static Stream<String> valuesOf(final String name, final List<String[]> lines) {
        return lines.stream().filter(words -> words[0].equals(name)).map(words -> words[1]);
    }
}
