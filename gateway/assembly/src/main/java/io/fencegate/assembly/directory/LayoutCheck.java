package io.fencegate.assembly.directory;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Role;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.start.LayoutFacts;
import io.fencegate.assembly.start.LayoutFacts.Content;
import io.fencegate.assembly.start.LayoutFacts.Count;
import io.fencegate.assembly.start.LayoutFacts.Kind;
import io.fencegate.assembly.start.StartRules;
import io.fencegate.journal.JournalImport;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the {@link LayoutFacts} of a data directory, and turns a refusal of {@link StartRules} into its error. */
public final class LayoutCheck {
    private final Plan plan;
    private final Configuration configuration;
    private final Path directory;

    /** The directory of the gateway: that of a partition under {@code up}, or else the data directory. */
    private final Path own;

    private LayoutCheck(final Plan plan, final Path own) {
        this.plan = plan;
        this.own = own;
        configuration = plan.configuration();
        directory = plan.directory();
    }

    /**
     * Checks that a plan's directory is no backup, and has the plan's shape. Changes nothing.
     *
     * @throws AssemblyException INVALID if it does not fit; DAMAGED if a sequencer node's membership is damaged
     */
    public static void require(final Plan plan) {
        final int count = partitionsOf(plan);
        for (int index = 0; index < count; index++) {
            new LayoutCheck(plan, count == 1 ? plan.directory() : PartitionDirectories.of(plan.directory(), index))
                    .run();
        }
    }

    private static int partitionsOf(final Plan plan) {
        return plan.preset().isWholeDeployment() ? plan.configuration().get(Settings.GATEWAY_PARTITIONS) : 1;
    }

    private void run() {
        DataDirectory.requireNoBackup(own);
        final Count nodes = plan.runs(Role.SEQUENCER) && plan.node().isEmpty()
                ? new Count(SequencerSize.storedIn(directory), plan.sequencerNodes())
                : Count.NONE;
        final LayoutFacts facts = plan.runs(Role.GATEWAY)
                ? new LayoutFacts(kind(), contents(), partitions(), members(), nodes)
                : new LayoutFacts(Kind.NONE, Set.of(), Count.NONE, Count.NONE, nodes);
        final String refusal = textOf(StartRules.decide(facts), facts);
        if (!refusal.isEmpty()) {
            throw new AssemblyException(FailureKind.INVALID, refusal);
        }
    }

    private Kind kind() {
        // A restore drill fills a single gateway's directory, also with the settings of a cluster.
        final boolean runsAll = plan.preset().isWholeDeployment() && Settings.isReplicated(configuration);
        return plan.node().isPresent() || runsAll ? Kind.REPLICATED : Kind.SINGLE;
    }

    private Count partitions() {
        final boolean hasOneGateway = DataDirectory.hadJournal(directory)
                || Files.exists(DataDirectory.journalOf(configuration, directory))
                || Files.exists(GatewayDirectory.member(directory, 0));
        return new Count(Math.max(PartitionDirectories.countOf(directory), hasOneGateway ? 1 : 0), partitionsOf(plan));
    }

    private Count members() {
        final boolean runsAll = kind() == Kind.REPLICATED && plan.node().isEmpty();
        return new Count(GatewayDirectory.countOf(own), runsAll ? plan.gatewayMembers() : 0);
    }

    private Set<Content> contents() {
        final boolean isReplicated = kind() == Kind.REPLICATED;
        DataDirectory.requireNoRestore(own);
        if (isReplicated) {
            plan.ownOf(plan.gatewayMembers())
                    .forEach(id -> DataDirectory.requireNoBackup(GatewayDirectory.member(own, id)));
        }
        return Stream.of(Content.values())
                .filter(content -> switch (content) {
                    case SPLIT_PLAN -> Files.exists(PartitionDirectories.splitPlan(directory));
                    case PARTIAL_IMPORT -> isReplicated && importing().isPresent();
                    case SINGLE_JOURNAL ->
                        isReplicated && GatewayDirectory.isLive(DataDirectory.journalOf(configuration, own));
                    case MEMBER_JOURNAL -> !GatewayDirectory.memberJournals(own).isEmpty();
                    case LOST_PARTITION -> isLostPartition();
                })
                .collect(Collectors.toSet());
    }

    private Optional<Path> importing() {
        return plan.ownOf(plan.gatewayMembers()).stream()
                .map(id -> GatewayDirectory.member(own, id))
                .filter(member -> JournalImport.isUnfinished(MemberConfig.journalOf(member)))
                .findFirst();
    }

    /** Each partition's journal is checked on its own, so a lost directory would otherwise look like a new one. */
    private boolean isLostPartition() {
        if (own.equals(directory) || Files.exists(own) || plan.floor().isGiven() || plan.replaces()) {
            return false;
        }
        return DataDirectory.hadJournal(directory)
                || Files.exists(DataDirectory.sequencer(directory))
                || IntStream.range(0, partitionsOf(plan))
                        .mapToObj(index -> PartitionDirectories.of(directory, index))
                        .anyMatch(
                                other -> DataDirectory.hadJournal(other) || Files.exists(DataDirectory.journal(other)));
    }

    private String textOf(final LayoutFacts.Decision decision, final LayoutFacts facts) {
        final int members = facts.members().stored();
        return switch (decision) {
            case FITS -> "";
            case REFUSE_UNFINISHED_SPLIT -> PartitionDirectories.unfinishedSplit(directory);
            case REFUSE_PARTITION_COUNT -> textOfPartitions(facts.partitions());
            case REFUSE_LOST_PARTITION ->
                "a partition's directory is missing, and with it its fences: dir=" + own
                        + "; restore it, or start once with --replace to go on without its data";
            case REFUSE_MEMBERS_AS_SINGLE ->
                "this directory holds a replicated gateway: dir=" + own + "; start it with fencegate up --gateways "
                        + (members > 0 ? members : "3 or fencegate gateway --node")
                        + ", or choose another --dir for a single gateway. To restore its members, pass --node 0 to fencegate restore";
            case REFUSE_MEMBER_COUNT ->
                "the gateway in this directory was created with a different number of members: dir=" + own
                        + " members=" + members + " asked=" + facts.members().asked() + "; use --gateways " + members
                        + " or another --dir";
            case REFUSE_UNFINISHED_IMPORT ->
                "an import into this member is unfinished: dir=" + importing().orElse(own)
                        + "; run the same fencegate journal import again";
            case REFUSE_SINGLE_AS_MEMBER ->
                "this directory holds a single gateway's journal: dir=" + DataDirectory.journalOf(configuration, own)
                        + "; to replicate it, stop that gateway and run: fencegate journal import " + own + " --dir "
                        + own + " --node " + plan.node().orElse(0) + "; otherwise choose another --dir";
            case REFUSE_NODE_COUNT ->
                "the sequencer in this directory was created with a different number of nodes: directory="
                        + DataDirectory.sequencer(directory) + " nodes="
                        + facts.sequencerNodes().stored() + " asked="
                        + facts.sequencerNodes().asked() + "; use --nodes "
                        + facts.sequencerNodes().stored()
                        + " or another --dir";
        };
    }

    private String textOfPartitions(final Count count) {
        if (!plan.preset().isWholeDeployment()) {
            return PartitionDirectories.severalGateways(directory);
        }
        final boolean canSplit = count.asked() % count.stored() == 0;
        return "this directory was created with a different number of partitions: dir=" + directory + " partitions="
                + count.stored() + " asked=" + count.asked() + "; use --partitions " + count.stored()
                + " or another --dir"
                + (canSplit ? ", or first run: fencegate journal split --partitions " + count.asked() : "");
    }
}
