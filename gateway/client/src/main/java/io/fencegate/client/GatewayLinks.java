package io.fencegate.client;

import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Partition;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;

/**
 * A client's links to the gateways of all partitions. A name is routed once, when it is opened or read; a writer then
 * keeps its link. No link waits for another, so one partition's failure delays no other.
 *
 * <p>Used on the client's thread.
 */
final class GatewayLinks implements AutoCloseable {
    /** How often a blocking call polls the other partitions, whose sessions only need to stay alive. */
    private static final long OTHERS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final GatewayLink[] links;
    private long othersPolledNs = System.nanoTime();

    /**
     * {@code relay} is null for Aeron. {@code timers} creates the timer of a link's blocking calls, given what else those
     * should poll.
     */
    GatewayLinks(
            final ClientConfig config,
            final RelayLink relay,
            final AeronLink aeron,
            final ClientThread thread,
            final Function<IntSupplier, CallTimer> timers) {
        final List<String> channels = relay == null
                ? GatewayPlace.partitions(config.gatewayChannel())
                : Collections.nCopies(relay.memberCounts().size(), config.gatewayChannel());
        links = new GatewayLink[channels.size()];
        for (int index = 0; index < links.length; index++) {
            final int own = index;
            final GatewayLink.Settings settings = new GatewayLink.Settings(
                    channels.get(index), config.login(), config.clientId(), config.label(), config.times());
            final GatewayPlace address = relay == null
                    ? GatewayPlace.of(settings.channel(), config.login()).following(aeron, index)
                    : GatewayPlace.through(relay, index, config.login());
            links[index] = new GatewayLink(settings, address, aeron, thread, timers.apply(() -> pollOthers(own)));
        }
    }

    int indexOf(final String resource) {
        return Partition.indexOf(resource, links.length);
    }

    GatewayLink of(final String resource) {
        return links[indexOf(resource)];
    }

    /** Asks every partition, because hashing the name would allocate. */
    void onRenewed(final Grant grant) {
        for (final GatewayLink link : links) {
            link.writers().onRenewed(grant);
        }
    }

    List<GatewayLink> all() {
        return List.of(links);
    }

    int poll() {
        int workCount = 0;
        for (final GatewayLink link : links) {
            workCount += link.poll();
        }
        return workCount;
    }

    private int pollOthers(final int own) {
        if (links.length == 1 || System.nanoTime() - othersPolledNs < OTHERS_INTERVAL_NS) {
            return 0;
        }
        othersPolledNs = System.nanoTime();
        int workCount = 0;
        for (int index = 0; index < links.length; index++) {
            workCount += index == own ? 0 : links[index].poll();
        }
        return workCount;
    }

    boolean checkSessions() {
        boolean hasAll = true;
        for (final GatewayLink link : links) {
            hasAll &= link.checkSession();
        }
        return hasAll;
    }

    boolean isAnyMissed() {
        for (final GatewayLink link : links) {
            if (link.isMissed()) {
                return true;
            }
        }
        return false;
    }

    boolean hasBacklog() {
        for (final GatewayLink link : links) {
            if (link.writers().hasBacklog()) {
                return true;
            }
        }
        return false;
    }

    String noLeaderReport() {
        return Arrays.stream(links).map(GatewayLink::noLeaderReport).collect(Collectors.joining());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(links);
    }
}
