package io.fencegate.proxy.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Publication;
import io.fencegate.client.sequencer.CommandPublisher;
import io.fencegate.client.sequencer.IdentifyPublisher;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.codecs.wire.AcquireDecoder;
import io.fencegate.codecs.wire.CancelWaitDecoder;
import io.fencegate.codecs.wire.DeniedDecoder;
import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.HolderIdentityDecoder;
import io.fencegate.codecs.wire.IdentifyDecoder;
import io.fencegate.codecs.wire.KeepAliveDecoder;
import io.fencegate.codecs.wire.LeaseEventDecoder;
import io.fencegate.codecs.wire.QueuedDecoder;
import io.fencegate.codecs.wire.ReleaseDecoder;
import io.fencegate.codecs.wire.ReleasedDecoder;
import io.fencegate.codecs.wire.RenewDecoder;
import io.fencegate.codecs.wire.WatchDecoder;
import io.fencegate.codecs.wire.WatchingDecoder;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.proxy.backend.Upstream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A client on one stream, which it polls only after {@link #onReady()}. */
final class StreamClient implements Upstream.Listener {
    private static final Map<Integer, String> NAMES = Map.ofEntries(
            Map.entry(AcquireDecoder.TEMPLATE_ID, "Acquire"),
            Map.entry(RenewDecoder.TEMPLATE_ID, "Renew"),
            Map.entry(ReleaseDecoder.TEMPLATE_ID, "Release"),
            Map.entry(WatchDecoder.TEMPLATE_ID, "Watch"),
            Map.entry(CancelWaitDecoder.TEMPLATE_ID, "CancelWait"),
            Map.entry(IdentifyDecoder.TEMPLATE_ID, "Identify"),
            Map.entry(GrantedDecoder.TEMPLATE_ID, "Granted"),
            Map.entry(QueuedDecoder.TEMPLATE_ID, "Queued"),
            Map.entry(DeniedDecoder.TEMPLATE_ID, "Denied"),
            Map.entry(ReleasedDecoder.TEMPLATE_ID, "Released"),
            Map.entry(WatchingDecoder.TEMPLATE_ID, "Watching"),
            Map.entry(LeaseEventDecoder.TEMPLATE_ID, "LeaseEvent"),
            Map.entry(HolderIdentityDecoder.TEMPLATE_ID, "HolderIdentity"),
            Map.entry(KeepAliveDecoder.TEMPLATE_ID, "KeepAlive"));

    final Upstream upstream;

    /** Of the last grant. */
    long token;

    private final List<String> received = new ArrayList<>();
    private final CommandPublisher publisher = new CommandPublisher();
    private final long id;
    private boolean isReady;

    StreamClient(final long id, final Function<Upstream.Listener, Upstream> opener) {
        this.id = id;
        upstream = opener.apply(this);
    }

    static String nameOf(final DirectBuffer message) {
        final LeaseVerdict verdict = Messages.verdict(message);
        return verdict == null ? NAMES.get(Messages.templateId(message)) : verdict.name();
    }

    void identify(final String label) {
        assertTrue(new IdentifyPublisher(id, label).ensureSent(1, this::offer));
    }

    boolean acquire(final long requestId, final String name, final long waitMs) {
        return send(LeaseCommand.acquire(id, requestId, name, 600_000, waitMs));
    }

    boolean renew(final long requestId) {
        return renew(requestId, 1000);
    }

    boolean renew(final long requestId, final long ttlMs) {
        return send(LeaseCommand.renew(requestId, new Grant("held", 1, id, ttlMs, 0), ttlMs));
    }

    void release(final long requestId, final String name) {
        send(LeaseCommand.release(requestId, new Grant(name, Math.max(1, token), id, 1000, 0)));
    }

    void watch(final long requestId) {
        send(LeaseCommand.watch(id, requestId, ""));
    }

    boolean send(final LeaseCommand command) {
        return publisher.send(command, this::offer);
    }

    private long offer(final DirectBuffer buffer, final int offset, final int length) {
        return upstream.trySend(buffer, offset, length) ? 1 : Publication.BACK_PRESSURED;
    }

    boolean isReady() {
        return isReady;
    }

    /** Returns the names of what has arrived since the last call. */
    List<String> take() {
        while (isReady) {
            isReady = upstream.poll(0) > 0;
        }
        final List<String> taken = new ArrayList<>(received);
        received.clear();
        return taken;
    }

    void expect(final String... names) {
        assertEquals(List.of(names), take());
    }

    @Override
    public void onReady() {
        isReady = true;
    }

    @Override
    public void onConnected(final int messageLengthMax) {
        received.add("connected");
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        final DirectBuffer message = new UnsafeBuffer(buffer, offset, length);
        received.add(nameOf(message));
        if (Messages.templateId(message) == GrantedDecoder.TEMPLATE_ID) {
            token = Messages.field(message, GrantedDecoder.tokenEncodingOffset());
        }
    }

    @Override
    public void onEnded(final LoginRefusal refusal, final String reason) {
        received.add(refusal == null ? "ended" : refusal.name());
    }
}
