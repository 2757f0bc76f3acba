package io.fencegate.sequencer;

import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.service.StopListener;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** A sequencer of one node that stays at feature level 4, as a cluster does during an upgrade. */
public record Level4Sequencer(SequencerNode node, String url) implements AutoCloseable {
    public static Level4Sequencer launch(final Path directory, final StopListener listener) {
        final List<MemberEndpoints> members = FreePorts.find("localhost", 1);
        final List<SequencerConfig> configs = SequencerConfig.embedded(
                members, directory.resolve("sequencer"), directory.resolve("aeron"), SealKey.Source.of());
        final List<SequencerNode> nodes = SequencerNode.launchAll(
                configs,
                own -> HostedSequencer.leaseTable(own, FeatureLevel.TIMED_RELEASE - 1, listener),
                UnaryOperator.identity(),
                SelfRepair.NONE,
                listener);
        return new Level4Sequencer(
                nodes.get(0), "fencegate://localhost:" + members.get(0).ingressPort() + "?gateway=none");
    }

    @Override
    public void close() {
        node.close();
    }
}
