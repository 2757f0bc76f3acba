package io.fencegate.client.gateway;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.agrona.collections.Long2ObjectHashMap;

/** One session's reads of last records, from their start until their responses. Used on the client's thread. */
final class ReadPipeline {
    /** Bounds the reads that their callers have given up while the gateway was silent. */
    private static final int READS_MAX = 256;

    private final Queue<Read> unsent = new ArrayDeque<>();
    private final Long2ObjectHashMap<Read> inFlight = new Long2ObjectHashMap<>();
    private final ToLongFunction<String> sender;

    private record Read(String resource, Consumer<GatewayReply> onReply) {}

    /** {@code sender} returns the correlation ID of the read that it has sent, or 0 if there is no room. */
    ReadPipeline(final ToLongFunction<String> sender) {
        this.sender = sender;
    }

    boolean tryStart(final String resource, final Consumer<GatewayReply> onReply) {
        if (unsent.size() + inFlight.size() == READS_MAX) {
            return false;
        }
        unsent.add(new Read(resource, onReply));
        send();
        return true;
    }

    /** Sends the reads for which there is room, and returns their number. */
    int send() {
        int count = 0;
        while (!unsent.isEmpty()) {
            final long id = sender.applyAsLong(unsent.element().resource());
            if (id == 0) {
                break;
            }
            inFlight.put(id, unsent.remove());
            count++;
        }
        return count;
    }

    /** Ignores a response that belongs to none of these reads. */
    void onReply(final long id, final GatewayReply reply) {
        final Read read = inFlight.remove(id);
        if (read != null) {
            read.onReply().accept(reply);
        }
    }

    boolean isEmpty() {
        return unsent.isEmpty() && inFlight.isEmpty();
    }
}
