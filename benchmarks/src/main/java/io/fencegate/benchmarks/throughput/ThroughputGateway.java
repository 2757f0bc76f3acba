package io.fencegate.benchmarks.throughput;

import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.WrongResponseException;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.WriterConfig;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.line.GatewayCounter;
import io.fencegate.storage.session.SessionLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * A gateway in this process with an empty journal and default limits, one IPC client, and that client's streams of
 * writes. Client thread.
 */
final class ThroughputGateway implements AutoCloseable {
    /** The most pending writes that the gateway allows a session. */
    static final int WINDOW = SessionLimits.DEFAULT.answersPendingMax();

    private static final int RETRANSMIT_LENGTH = 16 << 20;

    private final List<WriteStream> streams = new ArrayList<>();
    private final InProcessGateway gateway;
    private FencegateClient client;

    /** Starts the gateway, connects the client, and opens the resources. */
    ThroughputGateway(final Config config) {
        gateway = new InProcessGateway(
                config.aeronDirectory(),
                Endpoints.ipc(),
                JournalConfig.of(config.directory()),
                config.durability(),
                SessionLimits.DEFAULT,
                config.idling());
        try {
            client = FencegateClient.connect(WriteStream.pauseTolerant(config.aeronDirectory(), Endpoints.IPC_REQUESTS)
                    .withWriter(WriterConfig.DEFAULT.withRoom(
                            config.writers() == 1 ? RETRANSMIT_LENGTH : WriterConfig.RETRANSMIT_LENGTH_MIN, WINDOW)));
            for (int i = 0; i < config.writers(); i++) {
                streams.add(new WriteStream(client, "benchmarks/flow-" + i, config.messageLength()));
            }
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    List<WriteStream> streams() {
        return streams;
    }

    /** Returns the syncs that responses have waited for since the start. */
    long syncs() {
        return gateway.gateway().counters().get(GatewayCounter.SYNCS);
    }

    /** Throws a {@link WrongResponseException} if the gateway has died. Call it while waiting for a response. */
    void checkAlive() {
        gateway.checkAlive();
    }

    /** Checks that the gateway counted every acknowledged write, and that each stream's last one reads back. */
    void verify() {
        final long accepted = gateway.gateway().counters().answers(Verdict.ACCEPTED);
        final long acknowledged =
                streams.stream().mapToLong(WriteStream::acknowledged).sum();
        if (accepted != acknowledged) {
            throw new WrongResponseException("accepted=" + accepted + " answered=" + acknowledged);
        }
        streams.forEach(WriteStream::verifyLast);
    }

    /** Lets the event loop run, or makes it give up its core. */
    void open(final boolean open) {
        gateway.open(open);
    }

    @Override
    public void close() {
        gateway.open(true);
        CloseHelper.closeAll(streams);
        CloseHelper.closeAll(client, gateway);
    }

    /**
     * The configuration of a gateway.
     *
     * @param aeronDirectory of the media driver
     * @param directory of the journal, which does not exist yet
     * @param durability of an acknowledged write
     * @param writers each with its own resource
     * @param messageLength the bytes of each write
     * @param idling of the event loop and the client
     */
    record Config(
            String aeronDirectory,
            Path directory,
            Durability durability,
            int writers,
            int messageLength,
            Idling idling) {}
}
