package io.fencegate.verification.scenario.direct;

import io.fencegate.core.lease.LeaseMachineState;
import io.fencegate.core.lease.LeaseTable;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.LogClock;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.lease.watch.Watch;
import io.fencegate.core.lease.watch.WatchEvent;
import io.fencegate.core.lease.watch.WatchEventSink;
import io.fencegate.verification.scenario.Response;
import io.fencegate.verification.scenario.script.Call;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/** The shipped lease table, called without a log. One thread. */
final class DirectSequencer {
    private static final long TICK_MS = 1000;
    private static final long NIGHT_MS = 8L * 60 * 60 * 1000;
    private static final int WORK_MAX = 100;

    /** Scenarios watch nothing. */
    private static final WatchEventSink NOBODY = new WatchEventSink() {
        @Override
        public void onWatching(final Watch watch, final long revision) {}

        @Override
        public void onEvent(final Watch watch, final WatchEvent event) {}

        @Override
        public void onWatchEnded(final Watch watch) {}
    };

    private record Waiting(long clientId, long requestId, long ttlMs) {}

    private final LeaseResponses answers = new LeaseResponses();
    private final Map<String, Waiting> waits = new HashMap<>();
    private LeaseMachineState state = nothing();
    private LeaseMachineState beforeLastGrant = state;
    private long term;
    private long timestampMs = 1;
    private long requestIdLast;
    private boolean isUp = true;

    DirectSequencer() {
        state.tokens().onTerm(term);
        tick();
    }

    boolean isUp() {
        return isUp;
    }

    long nowMs() {
        return timestampMs;
    }

    Response call(final long clientId, final Call call) {
        final LeaseMachineState before = copy();
        final long serialBefore = state.tokens().serial();
        final DecodedCommand command =
                command(clientId, call.resource()).arguments(call.token(), call.ttlMs(), call.waitMs());
        final Response response = run(call, command);
        if (state.tokens().serial() != serialBefore) {
            beforeLastGrant = before;
        }
        return response;
    }

    private Response run(final Call call, final DecodedCommand command) {
        final LeaseTable table = state.table();
        final long now = tick();
        switch (call.kind()) {
            case ACQUIRE -> {
                table.acquire(command.arguments(0, call.ttlMs(), call.waitMs()), now);
                waits.put(
                        call.actor() + call.resource(),
                        new Waiting(command.clientId(), command.requestId(), call.ttlMs()));
            }
            case AWAIT -> {
                return await(waits.get(call.actor() + call.resource()), call);
            }
            case RENEW -> table.renew(command.arguments(call.token(), call.ttlMs(), 0), now);
            case RELEASE -> table.release(command.arguments(call.token(), 0, 0), now);
            case REVOKE -> {
                final long current =
                        describe(command.clientId(), call.resource()).tokenOf("current");
                table.revoke(command.arguments(current, 0, 0), now);
            }
            case DESCRIBE -> table.describe(command, now);
            default -> throw new IllegalArgumentException("kind=" + call.kind());
        }
        return answers.answer(command.clientId(), command.requestId());
    }

    /** What came of a wait. The client renews a pushed grant at once, as the library does. */
    private Response await(final Waiting waiting, final Call call) {
        final Response response = answers.answer(waiting.clientId(), waiting.requestId());
        if (response.tokenOf("token") != 0) {
            final DecodedCommand renew = command(waiting.clientId(), call.resource());
            state.table().renew(renew.arguments(response.tokenOf("token"), waiting.ttlMs(), 0), tick());
        }
        return response;
    }

    /** Lets the time pass until a lease is over. */
    void endLease(final String resource, final long token) {
        Response described = describe(1, resource);
        while (described.tokenOf("current") == token) {
            timestampMs += Math.min(TICK_MS, described.numberOf("remainingMs"));
            state.table().sweep(tick(), WORK_MAX);
            described = describe(1, resource);
        }
    }

    void stop() {
        isUp = false;
    }

    /** Time without a leader is no time. */
    void start() {
        isUp = true;
        timestampMs += NIGHT_MS;
        state = copy();
        beginTerm();
    }

    void changeLeader() {
        start();
    }

    void forgetLastGrant() {
        state = beforeLastGrant;
        start();
    }

    void loseEverything() {
        state = nothing();
        term = -1;
        beginTerm();
    }

    private void beginTerm() {
        state.tokens().onTerm(++term);
        tick();
    }

    private Response describe(final long clientId, final String resource) {
        final DecodedCommand command = command(clientId, resource);
        state.table().describe(command, tick());
        return answers.answer(clientId, command.requestId());
    }

    private DecodedCommand command(final long clientId, final String resource) {
        final byte[] name = resource.getBytes(StandardCharsets.UTF_8);
        return new DecodedCommand().from(clientId, ++requestIdLast).name(new UnsafeBuffer(name), 0, name.length);
    }

    private long tick() {
        return state.clock().advance(term, timestampMs);
    }

    /** What a snapshot would tell, taken over. */
    private LeaseMachineState copy() {
        final LeaseMachineState copy = nothing();
        state.visit(copy.restorer());
        return copy;
    }

    private LeaseMachineState nothing() {
        final TokenSequence tokens = new TokenSequence();
        return new LeaseMachineState(
                new LogClock(),
                tokens,
                new LeaseTable(new LiveLimits(LeaseLimits.DEFAULT), tokens, answers, NOBODY, clientId -> true));
    }
}
