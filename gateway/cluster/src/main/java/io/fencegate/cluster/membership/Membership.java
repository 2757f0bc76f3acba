package io.fencegate.cluster.membership;

import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.internal.SyncedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The contents of the membership file, which records the member and cluster that a directory belongs to. The file is in
 * {@code cluster/}, and is replaced atomically and synced.
 *
 * <p>Immutable. Only one thread may write the file.
 *
 * @param members the size of the cluster
 * @param incarnation the directory's random, non-zero ID, which changes when the directory is wiped
 * @param initialIncarnations each member's incarnation at bootstrap; all 0 while the directory is empty, or if the cluster
 *     predates this file
 */
public record Membership(
        int memberId, int members, DirectoryState state, long incarnation, List<Long> initialIncarnations) {
    public static final String FILE_NAME = "membership";

    private static final String FORMAT = "1";

    /** The same fields. Releases that do not know {@link RollbackMark} take this format for damage, and do not vote. */
    private static final String FORMAT_ROLLED_BACK = "1-rolled-back";

    /** The same fields. Releases that do not know {@link Origin} take it for damage, and so never apply the log alone. */
    private static final String FORMAT_FOUNDER = "1-resized";

    private static final long CLUSTER_ID_MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;

    /** Validates the values and copies the list. */
    public Membership {
        initialIncarnations = List.copyOf(initialIncarnations);
        if (initialIncarnations.size() != members || memberId < 0 || memberId >= members || incarnation == 0) {
            throw new IllegalArgumentException("invalid membership: memberId=" + memberId + " members=" + members
                    + " founders=" + initialIncarnations.size() + " incarnation=" + incarnation);
        }
    }

    /** Returns the membership of an empty directory, with a new incarnation. */
    public static Membership empty(final int memberId, final int members) {
        return new Membership(memberId, members, DirectoryState.EMPTY, newIncarnation(), noIncarnations(members));
    }

    /** Returns a copy with a different state and initial incarnations. */
    public Membership with(final DirectoryState other, final List<Long> otherIncarnations) {
        return new Membership(memberId, members, other, incarnation, otherIncarnations);
    }

    /**
     * {@return a non-zero ID derived from the initial incarnations, which is equal on all members and never changes}
     */
    public long clusterId() {
        return clusterIdOf(initialIncarnations);
    }

    /** Returns the ID of the cluster that has some initial incarnations. */
    public static long clusterIdOf(final List<Long> initialIncarnations) {
        long id = 0;
        for (final long initial : initialIncarnations) {
            id = (id + initial) * CLUSTER_ID_MULTIPLIER;
        }
        return id == 0 ? 1 : id;
    }

    /** Returns the initial incarnations of a cluster that is not bootstrapped: a zero for each member. */
    public static List<Long> noIncarnations(final int members) {
        return Collections.nCopies(members, 0L);
    }

    /**
     * Reads the membership file in a directory.
     *
     * @return the membership, or null if there is no such file
     * @throws CorruptFileException if it is damaged or has an unknown format
     * @throws UncheckedIOException if it cannot be read
     */
    public static Membership read(final Path directory) {
        final Path file = directory.resolve(FILE_NAME);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            final Map<String, String> values = new TreeMap<>();
            final String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            for (final String line : text.lines().toList()) {
                final int equals = line.indexOf('=');
                values.put(line.substring(0, Math.max(0, equals)), line.substring(equals + 1));
            }
            // Older nodes write no checksum, and ignore the line.
            if (values.containsKey("checksum") && !text.equals(withChecksum(text.substring(text.indexOf('\n') + 1)))) {
                throw new IllegalArgumentException("checksum mismatch");
            }
            if (!List.of(FORMAT, FORMAT_ROLLED_BACK, FORMAT_FOUNDER).contains(values.getOrDefault("format", ""))) {
                throw new IllegalArgumentException("format=" + values.get("format") + " expected=" + FORMAT);
            }
            final List<Long> initialIncarnations = new ArrayList<>();
            for (final String initial : values.get("founders").split(",")) {
                initialIncarnations.add(Long.parseUnsignedLong(initial, 16));
            }
            return new Membership(
                    Integer.parseInt(values.get("memberId")),
                    Integer.parseInt(values.get("members")),
                    DirectoryState.valueOf(values.get("standing")),
                    Long.parseUnsignedLong(values.get("incarnation"), 16),
                    initialIncarnations);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the membership file: file=" + file, e);
        } catch (final RuntimeException damaged) {
            throw new CorruptFileException(file, damaged.getMessage());
        }
    }

    /**
     * Atomically and durably replaces the membership file in a directory, which is created if it is missing.
     *
     * @throws UncheckedIOException if it cannot be written
     */
    public void write(final Path directory) {
        write(directory, FORMAT);
    }

    /** Replaces the file by one that earlier releases refuse. */
    void writeRolledBack(final Path directory) {
        write(directory, FORMAT_ROLLED_BACK);
    }

    /** Writes the file of a founder whose log begins with an {@link Origin}. */
    void writeFounder(final Path directory) {
        write(directory, FORMAT_FOUNDER);
    }

    private void write(final Path directory, final String format) {
        final String text = "format=" + format + "\nmemberId=" + memberId + "\nmembers=" + members + "\nstanding="
                + state + "\nincarnation=" + Long.toHexString(incarnation) + "\nfounders="
                + initialIncarnations.stream().map(Long::toHexString).collect(Collectors.joining(","))
                + "\n";
        try {
            SyncedFile.replaceWithDirectory(
                    directory.resolve(FILE_NAME), withChecksum(text).getBytes(StandardCharsets.US_ASCII));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write the membership file: file=" + directory.resolve(FILE_NAME), e);
        }
    }

    private static String withChecksum(final String text) {
        return "checksum=" + Integer.toHexString(Buffers.crc(StandardCharsets.ISO_8859_1.encode(text))) + "\n" + text;
    }

    private static long newIncarnation() {
        final long random = new SecureRandom().nextLong();
        return random == 0 ? 1 : random;
    }
}
