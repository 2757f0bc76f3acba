package io.fencegate.assembly.role;

import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.RegistrationException;
import io.fencegate.assembly.config.ClientSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.process.HaltCleanup;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.secret.Admissions;
import io.fencegate.assembly.secret.LoggingKeySource;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.threads.ThreadLayout;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Token;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.journal.Floor;
import io.fencegate.journal.FloorMissingException;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalInUseException;
import io.fencegate.journal.disk.FileSystemKind;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.Cut;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.recovery.FenceLimitsException;
import io.fencegate.storage.recovery.RecoveryReport;
import io.fencegate.storage.recovery.ScopeMismatchException;
import io.fencegate.storage.recovery.SealKeyMissingException;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.tuning.LinuxHost;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Configures and launches a single gateway.
 *
 * <p>Runs on the main thread.
 */
public final class Gateways {
    /** The gateway's channel for clients on the same host. */
    public static final String CHANNEL = Endpoints.IPC_REQUESTS;

    private static final long MIB = 1L << 20;

    /** The heap that one session's responses take at most, in bytes. */
    private static final long SESSION_LENGTH = 128 << 10;

    private static final String FLOOR_ADVICE = "; if the journal's volume is not mounted, mount it."
            + " If this gateway is new, run fencegate init. If nothing was written since the copy was taken, start it once"
            + " with --floor 0. Otherwise run fencegate init or fencegate up once with --replace, which gets a new"
            + " token floor; with external tokens, pass --floor TOKEN instead";

    private Gateways() {}

    /**
     * Starts a gateway, which is serving when this returns.
     *
     * @param directory the data directory
     * @param aeronDirectory the directory of a running media driver
     * @param keys the seal keys
     * @param floor the operator's token floor
     * @throws AssemblyException INVALID if the journal is in use or unusable; DAMAGED if it is damaged; LOST if there
     *     is no driver
     */
    public static Gateway launch(
            final Configuration configuration,
            final Path directory,
            final String aeronDirectory,
            final Optional<SealKeyFile> keys,
            final Floor floor,
            final Components components) {
        final AssemblyListener listener = components.listener();
        requireHeap(
                configuration.get(Settings.GATEWAY_SESSIONS),
                Runtime.getRuntime().maxMemory());
        final SealKey.Source source = keySource(configuration, keys, listener);
        final GatewayConfig config = config(
                        OwnAddress.awaitOfGateway(configuration, components), directory, aeronDirectory, source)
                .withCredentials(Admissions.ofGateway(configuration, components));

        final GatewayWarmUp warmUp =
                new GatewayWarmUp(aeronDirectory, configuration.get(Settings.GATEWAY_WARM_UP), listener);
        try {
            final boolean recovers = mayHoldJournal(config.journal().directory());
            if (!recovers) {
                warmUp.run();
            }
            final Gateway gateway = components.add(
                    Gateway.launch(config, floor, (agent, cause) -> onFailure(agent, aeronDirectory, cause, listener)));
            components.add(HaltCleanup.onDriverLost(gateway::retireCeiling));
            if (recovers) {
                warmUp.start(components);
            }
            warnOfCopies(config.journal().directory(), listener);
            return gateway;
        } catch (final FloorMissingException missing) {
            throw new AssemblyException(FailureKind.INVALID, missing.getMessage() + FLOOR_ADVICE);
        } catch (final JournalInUseException
                | JournalForeignException
                | SealKeyMissingException
                | ScopeMismatchException unusable) {
            throw new AssemblyException(FailureKind.INVALID, unusable.getMessage());
        } catch (final FenceLimitsException tooMany) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    tooMany.getMessage() + "; raise " + Settings.FENCES_CAPACITY.name() + " (resources) and "
                            + Settings.FENCES_NAMES_LENGTH.name() + " (bytes of names) above that");
        } catch (final UncheckedIOException unusable) {
            throw unusable(config.journal().directory(), unusable);
        } catch (final JournalCorruptException damaged) {
            throw new AssemblyException(
                    FailureKind.DAMAGED,
                    damaged.getMessage() + "; nothing was changed; see: fencegate audit --verify "
                            + config.journal().directory());
        } catch (final RegistrationException refused) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "the media driver cannot open a gateway endpoint: " + config.endpoints() + " reason="
                            + FailureText.describe(refused)
                            + "; check whether the port is in use, or change gateway.udp.requests and"
                            + " gateway.udp.answers");
        } catch (final AeronException lost) {
            throw new AssemblyException(
                    FailureKind.LOST,
                    "no media driver: aeronDirectory=" + aeronDirectory + " reason=" + lost.getMessage()
                            + "; start one with: fencegate driver");
        }
    }

    /** Returns a gateway's keys, and reports an invalid file now, before the warm-up and recovery, which may be slow. */
    static SealKey.Source keySource(
            final Configuration configuration, final Optional<SealKeyFile> keys, final AssemblyListener listener) {
        if (configuration.get(Settings.TOKENS_ISSUER).isExternal()) {
            // Such a gateway has a key only for the traffic among its members.
            return SealKey.Source.of();
        }
        final SealKey.Source source = keys.<SealKey.Source>map(file -> new LoggingKeySource(file::live, listener))
                .orElseGet(SealKey.Source::of);
        source.read();
        return source;
    }

    /**
     * Returns the token floor for {@code up}. No fence can be missing if nothing was ever granted, or if the first
     * start ended before it created a journal. The journal's directory is created before the sequencer's, so a missing
     * one has been lost.
     *
     * @param directory the data directory
     * @param given the operator's token floor
     * @return that floor, or {@link Floor#NOTHING_LOST} if none was given and no fence can be missing
     * @throws AssemblyException INVALID if the journal's directory is unusable or holds something else
     */
    static Floor floorOf(final Configuration configuration, final Path directory, final Floor given) {
        if (DataDirectory.hadJournal(directory)) {
            return given;
        }
        final boolean isReplicated = Settings.isReplicated(configuration);
        final Path journal =
                isReplicated ? GatewayDirectory.members(directory) : DataDirectory.journalOf(configuration, directory);
        if (Files.notExists(DataDirectory.sequencer(directory))) {
            DataDirectory.createJournalDirectory(journal);
        }
        try {
            final boolean mayHaveHadJournal =
                    Files.notExists(journal) || !isReplicated && new JournalDirectory(journal).holdsJournal();
            return mayHaveHadJournal || given.isGiven() ? given : Floor.NOTHING_LOST;
        } catch (final JournalForeignException foreign) {
            throw new AssemblyException(FailureKind.INVALID, foreign.getMessage());
        } catch (final UncheckedIOException unusable) {
            throw unusable(journal, unusable);
        }
    }

    /** Recovery decides about a directory that has files but no checkpoint. */
    private static boolean mayHoldJournal(final Path journal) {
        try {
            return new JournalDirectory(journal).holdsJournal();
        } catch (final JournalForeignException withoutCheckpoint) {
            return true;
        }
    }

    private static AssemblyException unusable(final Path journal, final UncheckedIOException reason) {
        return new AssemblyException(
                FailureKind.INVALID,
                "cannot use the journal directory: dir=" + journal + " reason=" + FailureText.describe(reason)
                        + "; make sure that it is a writable directory with free space, or set journal.directory");
    }

    /** Reports what was recovered, and whether the gateway checks seals and logins. */
    public static void report(
            final Gateway gateway,
            final Configuration configuration,
            final boolean hasKey,
            final AssemblyListener listener) {
        final RecoveryReport report = gateway.report();
        final long floor = report.floor();
        listener.onEvent(Event.notice(
                "gateway started: journalId={} generation={} resources={} checkpoint={} records={} ms={}"
                        + (floor == 0 ? "" : " floor={} ({}/{})"),
                String.format("%016x", report.journalId()),
                report.generation(),
                report.resources(),
                report.checkpointPosition(),
                report.records(),
                TimeUnit.NANOSECONDS.toMillis(report.elapsedNs()),
                floor,
                Token.term(floor),
                Token.serial(floor)));
        final Cut truncation = report.cut();
        if (truncation != null) {
            listener.onEvent(Event.notice(
                    "truncated the journal's damaged, unsynced tail (typical after a power loss): file={} position={}"
                            + " reason: {} records={}; the data remains in that file, and is copied to the journal's aside/"
                            + " if there is space",
                    truncation.file(),
                    truncation.position(),
                    truncation.reason(),
                    truncation.salvaged()));
        }
        reportAccess(configuration, hasKey, listener);
    }

    static void reportAccess(final Configuration configuration, final boolean hasKey, final AssemblyListener listener) {
        if (configuration.get(Settings.TOKENS_ISSUER).isExternal()) {
            listener.onEvent(Event.notice(
                    "the gateway enforces external tokens, which have no seals: any client that may open a name can fence it;"
                            + " tokens.issuer={}",
                    configuration.get(Settings.TOKENS_ISSUER)));
        } else if (!hasKey) {
            listener.onNotice("the gateway has no seal key: any client can forge a token and fence others;"
                    + " set seal.key.file");
        }
        listener.onNotice(
                configuration.get(Settings.GATEWAY_CREDENTIALS_FILE).isPresent()
                        ? "the gateway requires a login"
                        : "gateway authentication is off: any client can connect;"
                                + " set gateway.credentials.file to require a login");
    }

    private static void warnOfCopies(final Path journal, final AssemblyListener listener) {
        final FileSystemKind kind = FileSystemKind.below(journal);
        if (!kind.hasLastingInodes()) {
            listener.onEvent(Event.notice(
                    "the gateway cannot detect a restored journal on this file system: dir={} type={};"
                            + " only its check-in with the sequencer does",
                    journal,
                    kind));
        }
    }

    /** If the session limit is above its default, checks that clients cannot exhaust the heap by reaching it. */
    static void requireHeap(final int sessions, final long heapLength) {
        requireHeap(sessions, SESSION_LENGTH, heapLength);
    }

    static void requireHeap(final int sessions, final long sessionLength, final long heapLength) {
        final long needed = sessions * sessionLength;
        if (sessions > SessionLimits.DEFAULT.sessionsMax() && needed > heapLength / 4 * 3) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "the gateway's heap is too small for the session limit: " + Settings.GATEWAY_SESSIONS.name() + "="
                            + sessions + " needed=" + needed / MIB + "m heap=" + heapLength / MIB
                            + "m; lower the limit, or enlarge the heap with FENCEGATE_JVM_ARGS=-Xmx" + needed / MIB * 2
                            + "m");
        }
    }

    /**
     * Returns the configuration of a gateway that requires no login.
     *
     * @param directory the data directory
     * @param aeronDirectory the directory of its media driver
     */
    public static GatewayConfig config(
            final Configuration configuration,
            final Path directory,
            final String aeronDirectory,
            final SealKey.Source keys) {
        final Path journal = DataDirectory.journalOf(configuration, directory);
        final Optional<String> udpRequests = configuration.get(Settings.GATEWAY_UDP_REQUESTS);
        final Optional<String> udpResponses = configuration.get(Settings.GATEWAY_UDP_RESPONSES);
        return new GatewayConfig(
                aeronDirectory,
                new Endpoints(true, udpRequests.orElse(null), udpResponses.orElse(null)),
                new JournalConfig(
                                journal,
                                configuration.get(Settings.JOURNAL_SEGMENT_LENGTH),
                                configuration.get(Settings.JOURNAL_FREE_FLOOR),
                                JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT)
                        .withCeilingHeadroom(configuration.get(Settings.JOURNAL_CEILING_HEADROOM))
                        .withRetained(
                                configuration
                                        .get(Settings.JOURNAL_RETAIN_LENGTH)
                                        .orElse(JournalConfig.RETAINED_BYTES_ALL),
                                configuration
                                        .get(Settings.JOURNAL_RETAIN_AGE)
                                        .map(TimeUnit.MILLISECONDS::toNanos)
                                        .orElse(JournalConfig.RETAINED_NS_ALL)),
                configuration.get(Settings.JOURNAL_DURABILITY),
                FenceCapacity.of(configuration, new LinuxHost()::text),
                SessionLimits.DEFAULT.withSessionsMax(configuration.get(Settings.GATEWAY_SESSIONS)),
                ThreadLayout.of(configuration),
                keys,
                CredentialBook.NONE,
                new GatewayScope(
                        configuration.get(Settings.TOKENS_ISSUER),
                        configuration.get(Settings.GATEWAY_PARTITION),
                        !ClientSettings.withMembersAsEndpoints(configuration)
                                .get(Settings.CLIENT_SEQUENCER_ENDPOINTS)
                                .isEmpty()));
    }

    /** An Aeron exception in an agent means that the driver is lost. Any other is an internal error. */
    private static void onFailure(
            final String agent, final String aeronDirectory, final Throwable cause, final AssemblyListener listener) {
        if (cause instanceof AeronException) {
            listener.onFatalFailure(
                    FailureKind.LOST,
                    "the media driver stopped, or the gateway was paused past the driver's timeout:" + " agent=" + agent
                            + " aeronDirectory=" + aeronDirectory
                            + "; make sure that fencegate driver is running and restart the gateway, which"
                            + " recovers from its journal;",
                    cause);
        } else {
            listener.onFatalFailure(FailureKind.INTERNAL, "agent=" + agent, cause);
        }
    }
}
