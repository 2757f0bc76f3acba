package io.fencegate.app.init;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.config.Configuration;
import io.fencegate.app.config.Settings;
import io.fencegate.app.launch.DataDirectory;
import io.fencegate.app.launch.GatewayDirectory;
import io.fencegate.app.launch.Gateways;
import io.fencegate.app.launch.PartitionDirectories;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.replica.MemberConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;

/**
 * The gateway or member that a directory is prepared for. Immutable.
 *
 * @param configuration its settings
 * @param directory its data directory
 * @param node the member's index, or empty for a single gateway
 */
public record Site(Configuration configuration, Path directory, OptionalInt node) {
    /**
     * Checks the settings against each other and against the directory, as the gateway does.
     *
     * @throws CommandException USAGE if they do not fit
     */
    public Site requireValid() {
        DataDirectory.requireNoBackup(directory);
        PartitionDirectories.requireOneGateway(directory);
        if (node.isEmpty()) {
            if (Settings.isReplicated(configuration)) {
                throw usage("each member of a replicated gateway is prepared on its own; pass --node I");
            }
            GatewayDirectory.requireSingle(directory);
            return this;
        }
        if (node.getAsInt() < 0 || node.getAsInt() >= members().size()) {
            throw usage("no such member: --node " + node.getAsInt() + " members="
                    + members().size() + "; members are numbered from 0 in the order of gateway.members");
        }
        GatewayDirectory.requireMember(configuration, directory, node.getAsInt());
        return this;
    }

    boolean isMember() {
        return node.isPresent();
    }

    /** Returns the journal's directory, which may be missing. */
    public Path journal() {
        return isMember()
                ? MemberConfig.journalOf(GatewayDirectory.member(directory, node.getAsInt()))
                : Gateways.journalOf(configuration, directory);
    }

    /** Returns the directory of the partition file. */
    Path partitionHome() {
        return isMember() ? journal().getParent() : journal();
    }

    public Partition partition() {
        return configuration.get(Settings.GATEWAY_PARTITION);
    }

    JournalConfig journalConfig(final Path journal) {
        return new JournalConfig(
                journal,
                configuration.get(Settings.JOURNAL_SEGMENT_LENGTH),
                configuration.get(Settings.JOURNAL_FREE_FLOOR),
                JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT);
    }

    /** Describes a journal of this site to the registry. All members of a cluster describe theirs alike. */
    JournalEntry entryOf(final JournalIdentity identity) {
        final String location = isMember()
                ? String.join(",", members())
                : configuration
                                .get(Settings.GATEWAY_UDP_REQUESTS)
                                .map(address -> address + ":")
                                .orElse("")
                        + journal();
        final long digest = UUID.nameUUIDFromBytes(location.getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits();
        final String ascii = location.replaceAll("[^!-~]", "?");
        return new JournalEntry(
                partition(),
                identity.journalId(),
                identity.floor(),
                isMember() ? digest | 1 : 0,
                ascii.substring(0, Math.min(ascii.length(), ResourceName.LENGTH_MAX)));
    }

    private List<String> members() {
        return configuration.get(Settings.GATEWAY_MEMBERS);
    }

    private static CommandException usage(final String message) {
        return new CommandException(ExitCode.USAGE, message);
    }
}
