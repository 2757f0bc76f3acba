package io.fencegate.replica.transfer;

import io.fencegate.replica.state.LogPoint;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The members of a cluster, and queries to their {@link JournalServer}s. A query blocks for up to three seconds for
 * each member that does not respond.
 *
 * @param clusterId identifies the cluster
 * @param memberId this member
 * @param addresses of all members' servers, by member ID; this member's is the one that it binds
 * @param sealing authenticates the connections
 */
public record Peers(long clusterId, int memberId, List<InetSocketAddress> addresses, Sealing sealing) {
    /** The purpose of the keys that allow nothing but {@link #confirmEnd}. */
    public static final String QUERY_PURPOSE = "backup";

    /** {@return the number of other members that run with an open journal} */
    public long countRunning() {
        return IntStream.range(0, addresses.size())
                .filter(member -> member != memberId && isRunning(addresses.get(member)))
                .count();
    }

    /** {@return a record that is not before any that was acknowledged before this call, if a leader confirms one} */
    public Optional<LogPoint> confirmEnd() {
        for (int i = 0; i < addresses.size(); i++) {
            final LogPoint end = queryEnd(i == 0 ? own() : addresses.get((memberId + i) % addresses.size()));
            if (end.position() > 0) {
                return Optional.of(end);
            }
        }
        return Optional.empty();
    }

    /** Java would connect to this host's name in place of the wildcard address, and the name may not resolve. */
    private InetSocketAddress own() {
        final InetSocketAddress bound = addresses.get(memberId);
        return bound.getHostString().matches("[0.:\\[\\]]+")
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), bound.getPort())
                : bound;
    }

    private boolean isRunning(final InetSocketAddress address) {
        try (JournalReceiver peer = new JournalReceiver(sealing)) {
            return peer.connect(address, clusterId).position() > 0;
        } catch (final IOException unreachable) {
            return false;
        }
    }

    private LogPoint queryEnd(final InetSocketAddress address) {
        try (JournalReceiver peer = new JournalReceiver(sealing)) {
            return peer.queryEnd(address, clusterId);
        } catch (final IOException unreachable) {
            return LogPoint.NONE;
        }
    }
}
