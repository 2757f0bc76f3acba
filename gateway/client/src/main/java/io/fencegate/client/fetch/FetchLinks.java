package io.fencegate.client.fetch;

import io.aeron.Aeron;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.core.grant.Partition;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/** A client's fetch links, one for each partition. Used on the client's thread. */
public final class FetchLinks implements AutoCloseable {
    private final ResponseSignal signal = new ResponseSignal();
    private final int count;
    private final ClientThread thread;

    /** By partition; from the first feed on, followed by as many for feeds. */
    private FetchLink[] links;

    private boolean isClosed;

    /** Creates the links to the gateways of all partitions. The channel in the settings is not used. */
    public FetchLinks(
            final List<GatewayPlace> gateways,
            final GatewayLink.Settings settings,
            final Supplier<Aeron> driver,
            final ClientThread thread) {
        this.thread = thread;
        links = gateways.stream()
                .map(gateway -> new FetchLink(gateway, settings, driver, thread, signal, null))
                .toArray(FetchLink[]::new);
        count = links.length;
    }

    /** Returns the link to a resource's partition. */
    public FetchLink of(final String resource) {
        return links[Partition.indexOf(resource, count)];
    }

    /** Starts a stream on a link of its own, which the caller polls and closes. */
    public FetchLink open(final String resource, final StreamRequest stream) {
        return of(resource).open(stream);
    }

    public boolean isClosed() {
        return isClosed;
    }

    int count() {
        return count;
    }

    FetchLink get(final int partition) {
        return links[partition];
    }

    /**
     * Feeds have links of their own, so that their volume delays no follower. A gateway of an earlier release also ends the
     * connection on which it gets a feed's request.
     */
    FetchLink forFeeds(final int partition) {
        if (links.length == count) {
            final FetchLink[] all = new FetchLink[2 * count];
            Arrays.setAll(all, index -> index < count ? links[index] : links[index - count].another());
            links = all;
        }
        return links[count + partition];
    }

    public int poll() {
        int workCount = 0;
        for (final FetchLink link : links) {
            workCount += link.poll();
        }
        return workCount;
    }

    /** Polls outside a duty cycle of the client. */
    public void pollAlone() {
        final boolean isOutermost = thread.enter();
        try {
            poll();
        } finally {
            thread.exit(isOutermost);
        }
    }

    /** Returns whether a read or a listing waits for a gateway that is not connected. */
    public boolean isAnyMissed() {
        for (final FetchLink link : links) {
            if (link.isMissed()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the signal for a thread that sleeps while {@link #isSignalled()}. */
    public ResponseSignal signal() {
        return signal;
    }

    /** Returns whether there are follows, and the next response to any request will end a sleep on the signal. */
    public boolean isSignalled() {
        boolean hasRequests = false;
        for (final FetchLink link : links) {
            if (link.hasRequests() && !link.isSignalled()) {
                return false;
            }
            hasRequests |= link.hasRequests();
        }
        return hasRequests;
    }

    @Override
    public void close() {
        isClosed = true;
        try (signal) {
            CloseHelper.closeAll(links);
        }
    }
}
