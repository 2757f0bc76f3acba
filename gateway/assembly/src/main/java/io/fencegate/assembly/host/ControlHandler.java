package io.fencegate.assembly.host;

import io.fencegate.assembly.control.FinalStates;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.control.Message;
import io.fencegate.assembly.control.Request;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.core.access.AuditLog;
import io.fencegate.replica.log.ReplicaSnapshot;
import io.fencegate.replica.service.ReplicaService;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.sequencer.SequencerNode;
import io.fencegate.sequencer.service.Retirement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Takes the steps that a {@link Request} asks of a host.
 *
 * <p>Thread-safe; each request has a thread of its own.
 */
final class ControlHandler implements AutoCloseable {
    /** Covers an election, and the time between two check-ins, which are all that an idle sequencer logs. */
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final AtomicInteger stepsUnderWay = new AtomicInteger();
    private final ClusterHost host;
    private final ListFollower follower;
    private final ResizeFiles resize;
    private final Preflight preflight;
    private final JournalCopy copy;
    private volatile long lastStepNs = System.nanoTime();

    /** Guarded by the host. */
    private boolean isWarm;

    ControlHandler(
            final ClusterHost host,
            final ListFollower follower,
            final ResizeFiles resize,
            final Preflight preflight,
            final JournalCopy copy) {
        this.preflight = preflight;
        this.host = host;
        this.follower = follower;
        this.resize = resize;
        this.copy = copy;
    }

    Message handle(final Request request, final Message message) {
        if (request == Request.STATE) {
            return host.state().toMessage();
        }
        if (request == Request.FOLLOW && host.slot().list().equals(message.list())) {
            // Hosts show each other their list all the time, which is no step of a change.
            return Message.EMPTY;
        }
        stepsUnderWay.incrementAndGet();
        try {
            return take(request, message.list(), message);
        } finally {
            lastStepNs = System.nanoTime();
            stepsUnderWay.decrementAndGet();
        }
    }

    /** Returns the time since the last step of a change ended, or 0 during one. */
    long idleNs() {
        return stepsUnderWay.get() > 0 ? 0 : System.nanoTime() - lastStepNs;
    }

    @Override
    public void close() {
        copy.close();
    }

    private Message take(final Request request, final HostList list, final Message message) {
        return switch (request) {
            case STATE -> host.state().toMessage();
            case PREPARE ->
                prepare(new HostSlot(list, (int) message.number("slot")), Boolean.parseBoolean(message.text("isNew")));
            case PROBE -> {
                Preflight.sendProbe(list.members().get((int) message.number("slot")), message.number("number"));
                yield Message.EMPTY;
            }
            case COPY -> copy(list, message);
            case RETIRE_SEQUENCER -> retireSequencer(list);
            case RETIRE_GATEWAY -> retireGateway(list);
            case HAND_OVER -> handOver(list, message);
            case FINAL_STATES ->
                Message.EMPTY.with(resize.finalStates(list)
                        .orElseThrow(() -> refusal("is no founder of this epoch"))
                        .toPayload());
            case FOLLOW -> follow(list);
        };
    }

    private Message prepare(final HostSlot plan, final boolean isNew) {
        synchronized (host) {
            requireBefore(plan.list());
            if (resize.plan(plan.list().plan())
                    .filter(stored -> stored.node() != plan.node())
                    .isPresent()) {
                throw new AssemblyException(FailureKind.INVALID, "is listed twice, under different names");
            }
            if (isNew && host.slot().list().cluster() == 0) {
                follower.awaitResize(plan.list());
                preflight.checkHost(plan);
            }
            resize.storePlan(plan);
            audit("prepareResize", plan.list());
            return Message.EMPTY;
        }
    }

    private Message copy(final HostList plan, final Message message) {
        synchronized (host) {
            requirePrepared(plan);
            if (ownGateway(plan).isEmpty()) {
                if (!isWarm) {
                    isWarm = true;
                    NodeWarmUp.run(resize.warmUp(), host.listener());
                }
                copy.update(donorsOf(message), message.number("gatewayCluster"), LogPoint.NONE);
                preflight.checkDisk();
            }
            return Message.EMPTY;
        }
    }

    private Message retireSequencer(final HostList plan) {
        final SequencerNode node = nodesBefore(plan)
                .flatMap(HostNodes::sequencer)
                .orElseThrow(() -> refusal("runs no sequencer node of the old cluster"));
        try {
            final Retirement.Outcome outcome = await(plan, "leads no retired sequencer", nodes -> {
                node.retirement().request(plan.plan());
                return node.finalState();
            });
            return Message.EMPTY.with("plan", outcome.plan()).with(outcome.state());
        } finally {
            node.retirement().request(0);
        }
    }

    private Message retireGateway(final HostList plan) {
        final ReplicaService leader = await(plan, "leads no retired gateway", nodes -> {
            nodes.gateway().ifPresent(ReplicaService::requestRetirement);
            return nodes.gateway().filter(ReplicaService::isRetirementConfirmed);
        });
        final ReplicaSnapshot origin = new ReplicaSnapshot(leader.retiredEnd(), ReplicaSnapshot.NO_SESSION);
        return Message.EMPTY.with(origin.encode().byteArray());
    }

    private Message handOver(final HostList plan, final Message message) {
        final FinalStates states = FinalStates.of(message.payload());
        final LogPoint end = ReplicaSnapshot.decode(new UnsafeBuffer(states.gateway()), 0, states.gateway().length)
                .point();
        if (ownGateway(plan).isPresent()) {
            // Without the lock, so that a member that lags does not keep the host from starting with the others.
            await(
                    plan,
                    "has not applied the whole log",
                    nodes ->
                            nodes.gateway().filter(member -> member.retiredEnd().equals(end)));
        }
        synchronized (host) {
            final HostSlot slot = requirePrepared(plan);
            if (!resize.isStaged(plan)) {
                if (ownGateway(plan)
                        .filter(member -> member.retiredEnd().equals(end))
                        .isEmpty()) {
                    copy.update(donorsOf(message), message.number("gatewayCluster"), end);
                }
                resize.stage(slot, states);
            }
            return Message.EMPTY;
        }
    }

    /** A copy in progress would keep the lock, and its donor is about to stop. */
    private Message follow(final HostList list) {
        if (resize.plan(list.plan()).isPresent()) {
            copy.close();
        }
        final boolean isNewer = list.order() > host.slot().list().order();
        follower.follow(list);
        if (isNewer) {
            audit("changeHosts", list);
        }
        return Message.EMPTY;
    }

    private void audit(final String request, final HostList list) {
        host.listener()
                .onBackgroundEvent(Event.info(AuditLog.change(request, AuditLog.SECRET_FILE, list.membersText())));
    }

    private HostSlot requirePrepared(final HostList plan) {
        requireBefore(plan);
        return resize.plan(plan.plan())
                .filter(stored -> stored.node() >= 0)
                .orElseThrow(() -> refusal("has lost its directory during the resize"));
    }

    private void requireBefore(final HostList plan) {
        final HostList own = host.slot().list();
        if (host.removal().isPresent() || own.cluster() != 0 && own.cluster() != plan.cluster()) {
            throw refusal("has the data of another cluster, or has left this one; start it with an empty directory");
        }
        if (own.cluster() != 0 && own.epoch() >= plan.epoch()) {
            throw refusal("has been resized meanwhile: members=" + own.membersText());
        }
    }

    /** Returns the servers of the epoch that a plan ends. The slot is read last, because it changes before they do. */
    private Optional<HostNodes> nodesBefore(final HostList plan) {
        final Optional<HostNodes> nodes = host.nodes();
        final HostList own = host.slot().list();
        return nodes.filter(running -> own.cluster() == plan.cluster() && own.epoch() + 1 == plan.epoch());
    }

    private Optional<ReplicaService> ownGateway(final HostList plan) {
        return nodesBefore(plan).flatMap(HostNodes::gateway);
    }

    private <T> T await(final HostList plan, final String lack, final Function<HostNodes, Optional<T>> attempt) {
        final long startNs = System.nanoTime();
        final HostNodes nodes = nodesBefore(plan).orElseThrow(() -> refusal("does not run the old cluster"));
        while (System.nanoTime() - startNs < WAIT_NS && host.nodes().equals(Optional.of(nodes))) {
            final Optional<T> result = attempt.apply(nodes);
            if (result.isPresent()) {
                return result.get();
            }
            LockSupport.parkNanos(POLL_NS);
        }
        throw new AssemblyException(FailureKind.UNREACHABLE, lack);
    }

    private static List<String> donorsOf(final Message message) {
        return message.text("donors").lines().toList();
    }

    private static AssemblyException refusal(final String reason) {
        return new AssemblyException(FailureKind.REFUSED, reason);
    }
}
