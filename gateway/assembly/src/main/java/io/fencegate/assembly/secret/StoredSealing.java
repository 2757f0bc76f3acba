package io.fencegate.assembly.secret;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.cluster.config.NodeConfig;
import io.fencegate.core.grant.SealKey;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.crypto.SecretKey;

/**
 * A server's seal keys, and what its data directory says about the sealing of its Raft cluster.
 *
 * <pre>
 *   DIR/ROLE.sealed    the cluster is sealed for good
 *   DIR/ROLE.assumed   this release began the role's log, so the server is sealed unless the operator holds the level
 * </pre>
 *
 * <p>A log without either file is one that 0.5.0 may share. Thread-safe. Instances for the same directory and role learn
 * of each other's {@link #seal} when they are next asked for keys.
 */
public final class StoredSealing implements Sealing {
    /** The kinds of traffic that are sealed independently, because separate roles are upgraded one after the other. */
    public enum Role {
        /** A sequencer node, and its host's control port. */
        SEQUENCER,
        /** A member of a replicated gateway. */
        GATEWAY,
        /** A separate gateway as a client of the sequencer. */
        CHECK_INS;

        private String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        private String sealedMark() {
            return label() + ".sealed";
        }

        private String assumedMark() {
            return label() + ".assumed";
        }
    }

    private final LiveKeys keys;
    private final Path directory;
    private final Role role;
    private volatile State state;
    private volatile boolean isStored;

    private StoredSealing(final SealKeyFile file, final Path directory, final Role role, final State state) {
        keys = new LiveKeys(file);
        this.directory = directory;
        this.role = role;
        this.state = state;
    }

    /**
     * Returns the sealing of a server that is about to start. Call it before the server creates its Raft directory.
     *
     * @param directory the data directory
     * @throws AssemblyException INVALID if the key file or the directory is unusable, or a sealed server has no key
     */
    public static Sealing open(
            final Configuration configuration,
            final Optional<SealKeyFile> keys,
            final Path directory,
            final Role role) {
        final State state = stateOf(configuration, directory, role);
        if (keys.isEmpty()) {
            if (state == State.SEALED) {
                throw new AssemblyException(
                        FailureKind.INVALID,
                        "the " + role.label() + "'s members seal their traffic, and seal.key.file is not set: dir="
                                + directory + "; set it to the file that the other members have");
            }
            return NONE;
        }
        final Sealing sealing = new StoredSealing(keys.get(), directory, role, state);
        try {
            if (state == State.ASSUMED) {
                Files.createDirectories(directory);
                DataDirectory.mark(directory, role.assumedMark());
            } else if (state == State.HELD) {
                // The operator may go back to 0.5.0, and upgrade again.
                Files.deleteIfExists(directory.resolve(role.assumedMark()));
            }
        } catch (final IOException unwritable) {
            throw DataDirectory.unusable(directory, unwritable);
        }
        return sealing;
    }

    /** Like the other {@code open}, with the keys of {@code seal.key.file}. */
    public static Sealing open(final Configuration configuration, final Path directory, final Role role) {
        return open(configuration, SealKeyFile.configured(configuration), directory, role);
    }

    /** Returns the state of a server that has a key, and changes nothing. */
    public static State stateOf(final Configuration configuration, final Path directory, final Role role) {
        if (Files.exists(directory.resolve(role.sealedMark()))) {
            return State.SEALED;
        }
        if (Settings.heldFeatureLevel(configuration).isPresent()) {
            return State.HELD;
        }
        return Files.exists(directory.resolve(role.assumedMark())) || !hasRun(directory, role)
                ? State.ASSUMED
                : State.PENDING;
    }

    /** Returns the role whose state governs a directory's calls of the sequencer: its own node's, if it has one. */
    static Role callerIn(final Path directory) {
        final Role node = Role.SEQUENCER;
        final boolean hasNode = hasRun(directory, node)
                || Files.exists(directory.resolve(node.sealedMark()))
                || Files.exists(directory.resolve(node.assumedMark()));
        return hasNode && !Files.exists(directory.resolve(Role.CHECK_INS.sealedMark())) ? node : Role.CHECK_INS;
    }

    /** Returns the sealing of a command, whose keys and state never change. */
    public static Sealing fixed(final List<SealKey> keys, final State state) {
        return Sealing.of(purpose -> LiveKeys.derive(keys, purpose), state);
    }

    @Override
    public List<SecretKey> keys(final String purpose) {
        if (state != State.SEALED && Files.exists(directory.resolve(role.sealedMark()))) {
            state = State.SEALED;
        }
        return keys.derive(purpose);
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public void seal() {
        state = State.SEALED;
        if (!isStored) {
            try {
                DataDirectory.mark(directory, role.sealedMark());
                isStored = true;
            } catch (final AssemblyException diskFull) {
                // The node calls this every second.
            }
        }
    }

    private static boolean hasRun(final Path directory, final Role role) {
        return role == Role.CHECK_INS
                ? DataDirectory.hadJournal(directory) || hasRun(directory, Role.GATEWAY)
                : hasLog(directory.resolve(role.label()));
    }

    private static boolean hasLog(final Path nodes) {
        return IntStream.range(0, NodeConfig.MEMBERS_MAX)
                .anyMatch(node -> Files.exists(nodes.resolve("node" + node).resolve("cluster")));
    }
}
