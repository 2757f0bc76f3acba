package io.fencegate.client.fetch;

import io.aeron.Aeron;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.core.grant.Partition;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/** A client's fetch links, one for each partition. Used on the client's thread. */
public final class FetchLinks implements AutoCloseable {
    private final ResponseSignal signal = new ResponseSignal();
    private final FetchLink[] links;
    private final ClientThread thread;

    /** The channel in the settings lists the gateways of all partitions. */
    public FetchLinks(final GatewayLink.Settings settings, final Supplier<Aeron> driver, final ClientThread thread) {
        this(
                GatewayPlace.partitions(settings.channel()).stream()
                        .map(channel -> GatewayPlace.of(channel, settings.login()))
                        .toList(),
                settings,
                driver,
                thread);
    }

    /** Creates the links to the gateways of all partitions. The channel in the settings is not used. */
    public FetchLinks(
            final List<GatewayPlace> gateways,
            final GatewayLink.Settings settings,
            final Supplier<Aeron> driver,
            final ClientThread thread) {
        this.thread = thread;
        links = gateways.stream()
                .map(gateway -> new FetchLink(gateway, settings, driver, thread, signal))
                .toArray(FetchLink[]::new);
    }

    /** Returns the link to a resource's partition. */
    public FetchLink of(final String resource) {
        return links[Partition.indexOf(resource, links.length)];
    }

    int count() {
        return links.length;
    }

    FetchLink get(final int partition) {
        return links[partition];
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
        try (signal) {
            CloseHelper.closeAll(links);
        }
    }
}
