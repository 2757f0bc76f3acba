package io.fencegate.assembly.registry;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.directory.LayoutCheck;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.core.checkin.CheckInRules;
import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Server;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.replica.MemberConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/**
 * The gateway or member that a directory is prepared for. Immutable.
 *
 * @param configuration its settings
 * @param directory its data directory
 * @param node the member's index, or empty for a single gateway
 * @param starter the command that runs it
 */
public record Site(Configuration configuration, Path directory, OptionalInt node, Starter starter) {
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** The command that runs a site's server, and so the one that a refusal names. */
    public enum Starter {
        /** {@code fencegate gateway}, after {@code fencegate init}. */
        GATEWAY,
        /** {@code fencegate up}, which needs no {@code init}. */
        UP
    }

    /** Describes a site that {@code fencegate gateway} runs. */
    public Site(final Configuration configuration, final Path directory, final OptionalInt node) {
        this(configuration, directory, node, Starter.GATEWAY);
    }

    /**
     * Checks the settings against each other and against the directory, as the gateway does.
     *
     * @throws AssemblyException INVALID if they do not fit
     */
    public Site requireValid() {
        if (node.isEmpty() && Settings.isReplicated(configuration)) {
            throw usage("each member of a replicated gateway is prepared on its own; pass --node I");
        }
        if (node.isPresent() && (member() < 0 || member() >= members().size())) {
            throw usage("no such member: --node " + member() + " members="
                    + members().size() + "; members are numbered from 0 in the order of gateway.members");
        }
        final Plan plan = Plan.of(Preset.GATEWAY, configuration, directory);
        LayoutCheck.require(isMember() ? plan.withNode(member()) : plan);
        return this;
    }

    /** Returns whether this is a member of a replicated gateway. */
    public boolean isMember() {
        return node.isPresent();
    }

    /** Returns the member's index, which is 0 for a single gateway. */
    public int member() {
        return node.orElse(0);
    }

    /** Returns whether the settings name a sequencer to check in with. */
    public boolean hasSequencer() {
        return !SequencerRegistry.endpointsOf(configuration).isEmpty();
    }

    /** Throws INVALID if there is no sequencer to get a token floor from. */
    public void requireSequencer() {
        if (!hasSequencer()) {
            throw usage("there is no sequencer to get a token floor from; "
                    + (configuration.get(Settings.TOKENS_ISSUER).isExternal()
                            ? ""
                            : "set client.sequencer.endpoints, or ")
                    + "pass --floor with a token above all that were issued");
        }
    }

    /** Returns the journal's files, which may be missing. */
    public StoredJournal stored() {
        return new StoredJournal(journal(), partitionHome(), member());
    }

    /** Returns the record of this site's check-ins. */
    public CheckInFile checkIns() {
        return new CheckInFile(partitionHome(), member());
    }

    /** Returns whether this gateway shares the sequencer with the registered one, and so serves without check-ins. */
    public boolean isIndependentOf(final JournalEntry own, final CheckInState state, final JournalEntry known) {
        return starter == Starter.GATEWAY && CheckInRules.isIndependent(own, state, known);
    }

    /** Returns whether there is a journal that this site may serve from, and whose ID can be read. */
    public boolean isReadable() {
        return readServer(Floor.NOT_GIVEN).isPresent();
    }

    /**
     * Describes the server for a check-in. A member without a usable journal is described by its last check-in.
     *
     * @param given the operator's floor, which a single gateway's start is about to store
     * @return empty if the directory does not say which journal it has
     */
    public Optional<Server> server(final Floor given) {
        final Optional<Server> server = readServer(given);
        if (server.isPresent() || !isMember() || Files.notExists(checkIns().path())) {
            return server;
        }
        final CheckInState state = checkIns().read();
        return state.journalId() == 0 || !stored().partition().equals(partition())
                ? Optional.empty()
                : Optional.of(new Server(
                        Server.Role.MEMBER,
                        member(),
                        entryOf(new JournalIdentity(state.journalId(), state.floor())),
                        state.floor(),
                        place(),
                        false));
    }

    /** Returns a digest of this boot and this directory. Its lock lets only one server at a time have that place. */
    public long place() {
        try {
            final String boot = Files.isReadable(BOOT_ID) ? FileCopy.readStart(BOOT_ID, Long.SIZE) : "";
            final Path home = partitionHome().toRealPath();
            return digestOf(boot
                    + home
                    + Files.readAttributes(home, BasicFileAttributes.class).fileKey());
        } catch (final NoSuchFileException missing) {
            return 0;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What is wrong with a journal is left to the server, which explains it, rebuilds a checkpoint or copies a peer's. */
    private Optional<Server> readServer(final Floor given) {
        try {
            if (!stored().exists() || !stored().partition().equals(partition())) {
                return Optional.empty();
            }
            final long raised = isMember() ? 0 : Math.max(0, given.token());
            final JournalIdentity identity = JournalIdentity.of(journal());
            final JournalEntry entry =
                    entryOf(new JournalIdentity(identity.journalId(), Math.max(identity.floor(), raised)));
            final long floor = Math.max(stored().storedFloor(), raised);
            return roleOf(JournalRole.of(journal()))
                    .map(role -> new Server(role, member(), entry, floor, place(), given.token() > 0));
        } catch (final JournalCorruptException | JournalForeignException | UncheckedIOException unusable) {
            return Optional.empty();
        }
    }

    private Optional<Server.Role> roleOf(final JournalRole role) {
        if (!isMember()) {
            return role.equals(JournalRole.SINGLE) ? Optional.of(Server.Role.SINGLE) : Optional.empty();
        }
        return role.equals(JournalRole.IMPORTED)
                ? Optional.of(Server.Role.IMPORTED)
                : Optional.of(Server.Role.MEMBER)
                        .filter(member -> role.clusterId().isPresent());
    }

    /** Returns the journal's directory, which may be missing. */
    public Path journal() {
        return isMember()
                ? MemberConfig.journalOf(GatewayDirectory.member(directory, node.getAsInt()))
                : DataDirectory.journalOf(configuration, directory);
    }

    /** Returns the directory of the partition file and the record of check-ins. */
    public Path partitionHome() {
        return isMember() ? journal().getParent() : journal();
    }

    /** Returns the partition that the settings name. */
    public Partition partition() {
        return configuration.get(Settings.GATEWAY_PARTITION);
    }

    /** Returns the settings with which to create a journal in a directory. */
    public JournalConfig journalConfig(final Path journal) {
        return new JournalConfig(
                journal,
                configuration.get(Settings.JOURNAL_SEGMENT_LENGTH),
                configuration.get(Settings.JOURNAL_FREE_FLOOR),
                JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT);
    }

    /** Describes a journal of this site to the registry. All members of a cluster describe theirs alike. */
    public JournalEntry entryOf(final JournalIdentity identity) {
        final String location = isMember()
                ? members().isEmpty() ? directory.toString() : String.join(",", members())
                : configuration
                                .get(Settings.GATEWAY_UDP_REQUESTS)
                                .map(address -> address + ":")
                                .orElse("")
                        + journal();
        final String ascii = location.replaceAll("[^!-~]", "?");
        return new JournalEntry(
                partition(),
                identity.journalId(),
                identity.floor(),
                isMember() ? digestOf(location) | 1 : 0,
                ascii.substring(0, Math.min(ascii.length(), ResourceName.LENGTH_MAX)));
    }

    private static long digestOf(final String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    }

    private List<String> members() {
        return configuration.get(Settings.GATEWAY_MEMBERS);
    }

    private static AssemblyException usage(final String message) {
        return new AssemblyException(FailureKind.INVALID, message);
    }
}
