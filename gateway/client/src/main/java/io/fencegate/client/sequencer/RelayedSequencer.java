package io.fencegate.client.sequencer;

import io.aeron.Publication;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.client.login.LoginSupplier;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.relay.RelayStream;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.client.session.Backoff;
import io.fencegate.core.login.LoginRefusal;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Maintains a session with the sequencer through a proxy, which logs it in and follows the leader.
 *
 * <p>Used on the client's thread. Nothing blocks.
 */
final class RelayedSequencer implements SequencerChannel {
    private static final int MESSAGES_PER_POLL = 32;

    private final ResponseSignal grants = new ResponseSignal();
    private final RelayLink link;
    private final LoginSupplier logins;
    private final Backoff backoff;
    private final EgressHandler adapter;
    private final FragmentHandler handler;

    private RelayStream stream;
    private Throwable lastError;
    private int failedSearches;
    private long epoch;

    RelayedSequencer(
            final RelayLink link, final LoginSupplier logins, final Backoff backoff, final EgressHandler adapter) {
        this.link = link;
        this.logins = logins;
        this.backoff = backoff;
        this.adapter = adapter;
        handler = (buffer, offset, length, header) -> adapter.onMessage(buffer, offset, length);
    }

    @Override
    public int poll(final long nowNs) {
        link.poll();
        if (stream == null) {
            return connect(nowNs);
        }
        final int connects = stream.connects();
        final int count = stream.poll(handler, MESSAGES_PER_POLL);
        if (stream.connects() != connects) {
            epoch++;
            backoff.onSuccess();
            logins.onLetIn();
            adapter.onNewEpoch();
            return count + 1;
        }
        final String reason = stream.endReason();
        if (reason != null) {
            lastError = new IllegalStateException(reason);
            if (stream.refusal() != null) {
                logins.onRefused(stream.refusal());
            }
            if (stream.refusal() == LoginRefusal.WRONG_CREDENTIALS) {
                link.onSecretRefused();
            }
            drop(nowNs);
        }
        return count;
    }

    private int connect(final long nowNs) {
        if (failedSearches != link.failedSearches()) {
            failedSearches = link.failedSearches();
            if (link.refusal() != null) {
                logins.onRefused(link.refusal());
            }
        }
        if (!link.isConnected()) {
            // The link has its own backoff, and the next proxy is not to blame for this one.
            backoff.onSuccess();
            return 0;
        }
        if (!backoff.mayTry(nowNs)) {
            return 0;
        }
        stream = link.open(StreamKind.SEQUENCER, 0, 0);
        return 1;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        if (!isConnected()) {
            return Publication.NOT_CONNECTED;
        }
        return stream.trySend(buffer, 0, buffer, offset, length) ? length : Publication.BACK_PRESSURED;
    }

    @Override
    public void flush() {
        if (stream != null) {
            stream.flush();
        }
    }

    @Override
    public boolean isConnected() {
        return stream != null && stream.connects() > 0;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public ResponseSignal grantSignal() {
        return isConnected() && stream.tryAttach(grants) ? grants : null;
    }

    @Override
    public void drop(final long nowNs) {
        close();
        backoff.onFailure(nowNs);
    }

    @Override
    public Throwable lastError() {
        return lastError;
    }

    @Override
    public void close() {
        CloseHelper.close(stream);
        stream = null;
    }

    @Override
    public void closeSignal() {
        grants.close();
    }
}
