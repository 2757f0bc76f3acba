package io.fencegate.benchmarks.latency.system;

import io.aeron.Aeron;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.gateway.GatewaySession;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;

/**
 * Established gateway sessions of the client library that send nothing, not even keep-alives. They share one Aeron
 * client, because a thousand clients would add a thousand threads. One thread, while the event loop is awake.
 */
public final class IdleSessions implements AutoCloseable {
    private static final int STARTED_MAX = 32;
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final String TERM_LENGTH = "?term-length=64k";

    private final List<GatewaySession> sessions = new ArrayList<>();
    private final Aeron aeron;

    /** Begins IPC sessions, and waits until the gateway has welcomed each, or the run is stopped. */
    public IdleSessions(
            final InProcessGateway gateway,
            final InProcessDriver driver,
            final int count,
            final BooleanSupplier stopped) {
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectory()));
        try {
            final GatewayPlace channels = GatewayPlace.of(gateway.channel() + TERM_LENGTH);
            final long deadlineNs = System.nanoTime() + DEADLINE_NS;
            int welcomed = 0;
            while (welcomed < count && !stopped.getAsBoolean()) {
                if (sessions.size() < count && sessions.size() - welcomed < STARTED_MAX) {
                    sessions.add(new GatewaySession(aeron, channels, sessions.size() + 1, 1));
                }
                welcomed = welcomedAfter(welcomed);
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new WrongResponseException(
                            "sessions were not established: wanted=" + count + " welcomed=" + welcomed);
                }
                LockSupport.parkNanos(PARK_NS);
            }
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Those before {@code first} were welcomed already. */
    private int welcomedAfter(final int first) {
        int welcomed = first;
        for (int i = first; i < sessions.size(); i++) {
            final GatewaySession session = sessions.get(i);
            session.poll(System.nanoTime());
            if (session.isLost()) {
                throw new WrongResponseException("session=" + i + " lost: " + session.lossReason());
            }
            if (session.isActive() && i == welcomed) {
                welcomed++;
            }
        }
        return welcomed;
    }

    /** Polls each session, which also keeps it alive, and returns the number of active ones. */
    public int alive() {
        int alive = 0;
        for (final GatewaySession session : sessions) {
            session.poll(System.nanoTime());
            alive += session.isActive() ? 1 : 0;
        }
        return alive;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(sessions);
        CloseHelper.close(aeron);
    }
}
