package io.fencegate.proxy.upstream;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.link.HostSource;
import io.fencegate.client.link.ServerList;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.proxy.backend.Upstream;
import io.fencegate.proxy.backend.Upstreams;
import io.fencegate.transport.trunk.BufferPool;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A proxy's current gateways, and the Aeron client that all upstreams share. Only the event loop uses it. */
public final class Servers implements AutoCloseable {
    /** The bytes of responses that all clients together may leave unread in the trunks. */
    private static final long UNREAD_LENGTH_MAX = 64L << 20;

    private final ClientThread thread = new ClientThread();
    private final Map<TrunkKey, GatewayTrunk> trunks = new LinkedHashMap<>();
    private final BufferPool pool = new BufferPool(UNREAD_LENGTH_MAX);
    private final AeronLink link;
    private final String configured;
    private ServerList list = ServerList.CONFIGURED;

    /** The members of each partition, without credentials, because a client logs in to a gateway by itself. */
    private List<List<GatewayPlace>> gateways;

    private List<Integer> memberCounts;

    private record TrunkKey(StreamKind kind, int partition, int member) {}

    /** Connects to the media driver only when the first upstream needs it. */
    public Servers(final ClientConfig config, final HostSource hosts) {
        link = new AeronLink(config.aeronDirectoryName(), config.connectTimeoutNs(), thread).follow(hosts);
        configured = config.gatewayChannel();
        readGateways();
    }

    private void readGateways() {
        gateways = GatewayPlace.partitions(list.gatewayOr(configured)).stream()
                .map(GatewayPlace::of)
                .map(gateway -> gateway.members().isEmpty() ? List.of(gateway) : gateway.members())
                .toList();
        memberCounts = gateways.stream().map(List::size).toList();
    }

    /** A resize restarts every member. A replacement leaves the others' trunks as they are. */
    private void moveTo(final ServerList current) {
        final boolean isResized = current.resizes() != list.resizes();
        final List<List<GatewayPlace>> earlier = gateways;
        list = current;
        readGateways();
        for (final TrunkKey key : List.copyOf(trunks.keySet())) {
            final List<GatewayPlace> members = gateways.get(key.partition());
            final String endpoint =
                    earlier.get(key.partition()).get(key.member()).endpoint();
            if (isResized
                    || key.member() >= members.size()
                    || !Objects.equals(endpoint, members.get(key.member()).endpoint())) {
                trunks.remove(key).abandon();
            }
        }
    }

    /** Returns the gateways of a client with a login. */
    public Upstreams of(final Login login) {
        final List<HelloScreen.Client> partitions = gateways.stream()
                .map(any -> new HelloScreen.Client(login.principal().isNamed()))
                .toList();
        return new Upstreams() {
            @Override
            public List<Integer> memberCounts() {
                return memberCounts;
            }

            @Override
            public Upstream open(
                    final StreamKind kind, final int partition, final int member, final Upstream.Listener listener) {
                // It stays entered, and each duty cycle reports that it is between two uses of Aeron's buffers.
                thread.enter();
                final GatewayPlace gateway = gateways.get(partition).get(member);
                return trunks.computeIfAbsent(
                                new TrunkKey(kind, partition, member),
                                any -> new GatewayTrunk(link, gateway, kind, pool))
                        .open(partitions.get(partition), listener);
            }
        };
    }

    /** Must be called in each duty cycle, outside any upstream's method. Returns the work count. */
    public int poll() {
        thread.onQuiescent();
        if (link.hosts().current() != list) {
            moveTo(link.hosts().current());
        }
        int workCount = link.poll();
        final long nowNs = System.nanoTime();
        for (final GatewayTrunk trunk : trunks.values()) {
            workCount += trunk.poll(nowNs);
        }
        return workCount;
    }

    /** Call it after all upstreams are closed. */
    @Override
    public void close() {
        // Sends the closes of the streams.
        poll();
        trunks.values().forEach(GatewayTrunk::close);
        thread.exit(true);
        link.close();
    }
}
