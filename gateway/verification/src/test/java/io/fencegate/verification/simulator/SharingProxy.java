package io.fencegate.verification.simulator;

import io.fencegate.client.sequencer.CommandPublisher;
import io.fencegate.client.sequencer.EgressAdapter;
import io.fencegate.client.sequencer.RepeatFilter;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseSession;
import io.fencegate.client.session.lease.SequencerTransport;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.DetachEncoder;
import io.fencegate.codecs.wire.KeepAliveEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.verification.simulator.client.SequencerPort;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.Network;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.sequencer.Egress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A simulated proxy that sends the commands of many clients in one session, through the real {@link RepeatFilter}. */
final class SharingProxy extends Actor implements SequencerTransport {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long CYCLE_NS = SECOND_NS / 20;
    private static final CallTimes TIMES = new CallTimes(10 * SECOND_NS, SECOND_NS, CYCLE_NS, SECOND_NS);

    private final LeaseSession session = new LeaseSession(TIMES);
    private final CommandPublisher publisher = new CommandPublisher();
    private final RepeatFilter filter = new RepeatFilter(this::offer, new EgressAdapter(session), this::nowNs);
    private final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[WireLimits.HEADER_LENGTH + DetachEncoder.BLOCK_LENGTH]);
    private final SequencerPort port;
    private int sent;

    SharingProxy(final String name, final Scheduler scheduler, final List<Actor> nodes, final Network network) {
        super(name, scheduler);
        port = new SequencerPort(this, nodes, network, filter, TIMES, bound -> bound);
    }

    /** Repeats a command until it has its final response. */
    LeaseCommand begin(final LeaseCommand command) {
        session.begin(command, TIMES.attemptTimeoutNs(), LeaseCommand.NO_DEADLINE);
        return command;
    }

    /** Stops repeating a command, and detaches its client. */
    void detach(final LeaseCommand command) {
        session.forget(command);
        new DetachEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .clientId(command.clientId());
        SchemaHistory.COMMANDS.stamp(buffer);
        filter.offer(buffer, 0, buffer.capacity());
    }

    /** Returns the number of commands that the filter has passed on. */
    int sent() {
        return sent;
    }

    @Override
    protected void turn() {
        for (Object message = take(); message != null; message = take()) {
            port.onEgress((Egress) message, nowNs());
        }
        port.poll(nowNs());
        if (filter.needsSignOfLife()) {
            // The worst case for a waiter: the leader responds to every probe.
            new KeepAliveEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
            filter.onMessage(buffer, 0, WireLimits.HEADER_LENGTH);
        }
        filter.poll();
        session.settle(nowNs());
        session.send(this, nowNs(), nowNs());
        wake(CYCLE_NS);
    }

    @Override
    protected void onStart() {
        port.poll(nowNs());
    }

    @Override
    protected void onKilled() {
        drop(nowNs());
    }

    @Override
    public long epoch() {
        return port.epoch();
    }

    @Override
    public boolean send(final LeaseCommand command) {
        return publisher.send(command, filter);
    }

    @Override
    public void drop(final long realNs) {
        port.drop(realNs);
    }

    private long offer(final DirectBuffer command, final int offset, final int length) {
        sent++;
        return port.offer(command, offset, length);
    }
}
