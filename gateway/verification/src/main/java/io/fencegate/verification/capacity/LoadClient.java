package io.fencegate.verification.capacity;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.logbuffer.Header;
import io.fencegate.client.ClientConfig;
import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.LeaseRefusedDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * Asks for many leases in one session of a cluster, and for one more again and again, to see how long that takes.
 *
 * <p>One thread.
 */
final class LoadClient implements EgressListener, AutoCloseable {
    /** Commands under way at once: their answers fit into the session's publication. */
    private static final int WINDOW = 100;

    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(120);

    /** The sequencer drops a response that it cannot send at once, for example after a GC pause of over 5 s. */
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long PROBE_TTL_MS = 24L * 60 * 60 * 1000;

    private final Load load;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GrantedDecoder granted = new GrantedDecoder();
    private final LeaseRefusedDecoder refused = new LeaseRefusedDecoder();
    private final IdleStrategy idle = new BackoffIdleStrategy();
    private Aeron aeron;
    private AeronCluster cluster;
    private int sent;
    private int answered;
    private long probesSent;
    private long probesAnswered;
    private boolean isProbeSent;
    private String failure;

    /**
     * Connects, as soon as the cluster has a leader.
     *
     * @param responses wraps the client's listener, so that a test can lose responses
     */
    LoadClient(
            final Load load,
            final String aeronDirectory,
            final String ingressEndpoints,
            final UnaryOperator<EgressListener> responses) {
        this.load = load;
        try {
            aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDirectory));
            cluster = AeronCluster.connect(new AeronCluster.Context()
                    .aeron(aeron)
                    .ownsAeronClient(false)
                    .messageTimeoutNs(DEADLINE_NS)
                    .ingressChannel("aeron:udp?term-length=128k")
                    .ingressEndpoints(ingressEndpoints)
                    .egressChannel(ClientConfig.EGRESS_CHANNEL_DEFAULT)
                    .egressListener(responses.apply(this)));
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Asks for every lease, each for the time that is told then, and waits until all are granted. */
    void fill(final LongSupplier ttlMs) {
        // A repeat must equal the first command.
        final long[] ttlsMs = new long[load.leases()];
        sent = 0;
        answered = 0;
        await(() -> {
            if (sent < load.leases() && sent - answered < WINDOW) {
                if (ttlsMs[sent] == 0) {
                    ttlsMs[sent] = ttlMs.getAsLong();
                }
                sent += offer(load.acquire(sent, ttlsMs[sent])) ? 1 : 0;
            }
            return answered == load.leases();
        });
    }

    /** Asks for one lease more, and waits for the answer. Returns how long that took. */
    long probe() {
        final long began = System.nanoTime();
        probesSent++;
        isProbeSent = false;
        await(() -> {
            isProbeSent = isProbeSent || offer(load.probe(probesSent, PROBE_TTL_MS));
            return probesAnswered == probesSent;
        });
        return System.nanoTime() - began;
    }

    private void await(final BooleanSupplier isDone) {
        long answeredNs = System.nanoTime();
        long repeatedNs = answeredNs;
        idle.reset();
        while (!isDone.getAsBoolean()) {
            final int work = cluster.pollEgress();
            if (failure != null) {
                throw new IllegalStateException(failure);
            }
            final long nowNs = System.nanoTime();
            if (work > 0) {
                answeredNs = nowNs;
                repeatedNs = nowNs;
            } else if (nowNs - answeredNs > DEADLINE_NS) {
                throw new IllegalStateException("no answer came: answered=" + answered + " probes=" + probesAnswered);
            } else if (nowNs - repeatedNs > REPEAT_NS) {
                repeatedNs = nowNs;
                sent = answered;
                isProbeSent = false;
            }
            idle.idle(work);
        }
    }

    private boolean offer(final int length) {
        final Publication ingress = cluster.ingressPublication();
        if (!ingress.isClosed() && !ingress.isConnected()) {
            // It reconnects after a long pause, but an offer before that would end the session.
            return false;
        }
        final long result = cluster.offer(load.buffer(), 0, length);
        if (result == Publication.CLOSED || result == Publication.MAX_POSITION_EXCEEDED) {
            throw new IllegalStateException("the session ended: offer=" + Publication.errorString(result));
        }
        return result > 0;
    }

    @Override
    public void onMessage(
            final long clusterSessionId,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header frame) {
        header.wrap(buffer, offset);
        if (header.templateId() == LeaseRefusedDecoder.TEMPLATE_ID
                && refused.wrapAndApplyHeader(buffer, offset, header).verdict() == LeaseVerdict.NOT_FOUNDED.code()) {
            // A new cluster agrees on its limits first: only the first probe comes that early.
            isProbeSent = false;
        } else if (header.templateId() != GrantedDecoder.TEMPLATE_ID) {
            // What is thrown here would end in Aeron's error handler, and be missed.
            failure = "refused: template=" + header.templateId();
        } else if (granted.wrapAndApplyHeader(buffer, offset, header).clientId() == Load.PROBE_CLIENT) {
            probesAnswered = Math.max(probesAnswered, granted.requestId());
        } else if (granted.clientId() == load.clientOf(answered) && granted.requestId() == load.requestOf(answered)) {
            // Grants count only in order, so those after a lost one are asked for again.
            answered++;
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(cluster, aeron);
    }
}
