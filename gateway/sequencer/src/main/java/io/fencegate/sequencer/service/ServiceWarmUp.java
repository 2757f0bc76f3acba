package io.fencegate.sequencer.service;

import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.AcquireEncoder;
import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ReleaseEncoder;
import io.fencegate.codecs.wire.ReleasedDecoder;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.sequencer.bootstrap.BootstrapConfig;
import io.fencegate.sequencer.counters.CounterMirror;
import io.fencegate.sequencer.counters.SequencerCounters;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Internal: acquires and releases leases of a service that exists only in memory, so that the JIT compiler has compiled
 * that path before the first client uses it. It touches no log, socket or key of a real node.
 *
 * <p>Runs on the calling thread.
 */
public final class ServiceWarmUp {
    /** HotSpot first compiles a method at its 256th call, unless a profile lowers that. */
    static final int CYCLES = 300;

    private static final LeaseLimits LIMITS = new LeaseLimits(16, 16, 16, 16, 16, 16, 16, 60_000);
    private static final long TICK_MS = 100;
    private static final long TTL_MS = 30_000;
    private static final long CLIENT_ID = 1;
    private static final long SESSION_ID = 1;
    private static final int COMMAND_LENGTH_MAX = 128;

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[COMMAND_LENGTH_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder responseHeader = new MessageHeaderDecoder();
    private final List<Long> timers = new ArrayList<>();
    private final ClientSession session = standIn(ClientSession.class);
    private final SequencerService service;
    private long logPosition;
    private long nowMs;
    private long requestId;
    private long token;
    private int released;

    private ServiceWarmUp() {
        final SequencerCounters counters = new SequencerCounters();
        service = new SequencerService(
                new BootstrapConfig(1, TICK_MS, LIMITS),
                SealKey.Source.of(SealKey.parse("01".repeat(SealKey.LENGTH))),
                counters,
                new CounterMirror(0, 1, counters));
    }

    /** Runs the warm-up, and returns the number of leases that were granted and released. */
    public static int run() {
        return new ServiceWarmUp().runCycles();
    }

    private int runCycles() {
        service.onStart(standIn(Cluster.class), null);
        service.onNewLeadershipTermEvent(0, 0, nowMs, 0, 0, 0, TimeUnit.MILLISECONDS, 0);
        fireTimers();
        service.onSessionOpen(session, nowMs);
        for (int cycle = 0; cycle < CYCLES; cycle++) {
            final String name = "warm-up-" + cycle;
            apply(acquire(name));
            fireTimers();
            apply(release(name));
        }
        return released;
    }

    private int acquire(final String name) {
        return new AcquireEncoder()
                .wrapAndApplyHeader(command, 0, header)
                .clientId(CLIENT_ID)
                .requestId(++requestId)
                .ttlMs(TTL_MS)
                .waitMs(TTL_MS)
                .resource(name)
                .encodedLength();
    }

    private int release(final String name) {
        return new ReleaseEncoder()
                .wrapAndApplyHeader(command, 0, header)
                .clientId(CLIENT_ID)
                .requestId(++requestId)
                .token(token)
                .resource(name)
                .encodedLength();
    }

    private void apply(final int bodyLength) {
        final int length = WireLimits.HEADER_LENGTH + bodyLength;
        logPosition += length;
        service.onSessionMessage(session, nowMs, command, 0, length, null);
    }

    private void fireTimers() {
        nowMs += TICK_MS;
        final List<Long> due = List.copyOf(timers);
        timers.clear();
        due.forEach(timerId -> service.onTimerEvent(timerId, nowMs));
    }

    private long onResponse(final DirectBuffer buffer, final int offset) {
        final int templateId = responseHeader.wrap(buffer, offset).templateId();
        if (templateId == GrantedDecoder.TEMPLATE_ID) {
            token = new GrantedDecoder()
                    .wrapAndApplyHeader(buffer, offset, responseHeader)
                    .token();
        } else if (templateId == ReleasedDecoder.TEMPLATE_ID) {
            released++;
        }
        return ClientSession.MOCKED_OFFER;
    }

    /** The service uses a few of these interfaces' many methods. Without a media driver, it has no shared counters. */
    private <T> T standIn(final Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> invoke(method, args)));
    }

    private Object invoke(final Method method, final Object[] args) {
        return switch (method.getName()) {
            case "logPosition" -> logPosition;
            case "getClientSession" -> session;
            case "scheduleTimer" -> timers.add((Long) args[0]);
            case "cancelTimer" -> true;
            case "id" -> SESSION_ID;
            case "encodedPrincipal" -> new byte[0];
            case "offer" -> onResponse((DirectBuffer) args[0], (Integer) args[1]);
            default -> throw new UnsupportedOperationException("not part of the warm-up: method=" + method.getName());
        };
    }
}
