package io.fencegate.assembly.embedded;

import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.journal.Floor;
import io.fencegate.replica.GatewayMember;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/** The members of an embedded replicated gateway, each with its own media driver. Not thread-safe. */
public final class ReplicatedGateway implements EmbeddedGateway {
    private final List<GatewayMember> running = new ArrayList<>();
    private final List<MemberConfig> configs;
    private final ServerFailures failures;

    /** Starts nothing. The configurations are in the order of the members' IDs. */
    public ReplicatedGateway(final List<MemberConfig> configs, final ServerFailures failures) {
        this.configs = configs;
        this.failures = failures;
    }

    @Override
    public void start() {
        for (final MemberConfig config : configs) {
            if (running.stream()
                    .noneMatch(member -> member.memberId() == config.node().memberId())) {
                running.add(GatewayMember.launch(
                        config,
                        (member, reason, details, cause) -> failures.onFailure("gateway failed: " + details, cause)));
            }
        }
        await(() -> leader().filter(leader -> running.stream().allMatch(member -> member.state() == NodeState.READY)));
    }

    @Override
    public void restart(final Floor floor) {
        throw new IllegalStateException("A replicated gateway takes a token floor only for a new journal.");
    }

    @Override
    public void stopLeader() {
        final GatewayMember leader = await(this::leader);
        running.remove(leader);
        leader.close();
    }

    @Override
    public void stop() {
        try {
            CloseHelper.closeAll(running);
        } finally {
            running.clear();
        }
    }

    @Override
    public boolean isRunning() {
        return running.size() > configs.size() / 2;
    }

    @Override
    public String channel() {
        return MemberConfig.clientChannel(configs.get(0).node().members());
    }

    @Override
    public List<String> udpEndpoints() {
        return configs.get(0).node().members().stream()
                .map(member -> member.endpoint(member.ingressPort()))
                .toList();
    }

    @Override
    public Path journalDirectory() {
        return configs.get(0).gateway().journal().directory();
    }

    private Optional<GatewayMember> leader() {
        return running.stream().filter(GatewayMember::isLeader).findFirst();
    }

    private GatewayMember await(final Supplier<Optional<GatewayMember>> poll) {
        final Optional<GatewayMember> leader = isRunning() ? failures.await(poll) : Optional.empty();
        return leader.orElseThrow(() -> new IllegalStateException(
                "The embedded gateway is not ready: " + running.size() + " of " + configs.size()
                        + " members are running, in the states "
                        + running.stream().map(GatewayMember::state).toList() + ".",
                failures.first()));
    }
}
