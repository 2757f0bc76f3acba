package io.fencegate.client.fetch;

import io.aeron.Aeron;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.link.ClientThread;
import io.fencegate.core.grant.Partition;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/** A client's fetch links, one for each partition. Used on the client's thread. */
public final class FetchLinks implements AutoCloseable {
    private final FetchLink[] links;

    /** The channel in the settings lists the gateways of all partitions. */
    public FetchLinks(final GatewayLink.Settings settings, final Supplier<Aeron> driver, final ClientThread thread) {
        links = GatewayPlace.partitions(settings.channel()).stream()
                .map(channel -> new FetchLink(channel, settings, driver, thread))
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

    /** Returns whether a read or a listing waits for a gateway that is not connected. */
    public boolean isAnyMissed() {
        for (final FetchLink link : links) {
            if (link.isMissed()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(links);
    }
}
