package io.fencegate.replica.transfer;

import io.fencegate.core.grant.Partition;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.state.UnfitMemberException;
import io.fencegate.transport.net.PortPlaceholder;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the other members of the cluster copy this member's journal. Each connection has a thread of its own. */
public final class JournalServer implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(JournalServer.class);

    /** Beyond this the oldest connection is closed, so a stalled peer cannot keep others out. */
    private static final int CONNECTIONS_MAX = 16;

    private final Queue<Socket> connections = new ConcurrentLinkedQueue<>();
    private final ServerSocket listener;
    private final MemberJournalFiles files;
    private final long clusterId;
    private volatile Donor donor;
    private volatile LeaderStatus leader;
    private volatile Partition partition;

    /**
     * Starts to listen. Until {@link #offer} is called, peers only learn whether there is a journal.
     *
     * @param address of this member
     * @param files of this member
     * @param clusterId that a peer must name
     * @throws UnfitMemberException if the address cannot be bound
     */
    public JournalServer(final InetSocketAddress address, final MemberJournalFiles files, final long clusterId) {
        this.files = files;
        this.clusterId = clusterId;
        listener = bind(address);
        start(this::accept);
    }

    /**
     * Makes the journal available.
     *
     * @param journal which is open and has passed recovery
     * @param ownPartition that the journal belongs to
     * @param leadership of this member; the leader's journal is the best one to copy
     */
    public void offer(final Donor journal, final Partition ownPartition, final LeaderStatus leadership) {
        partition = ownPartition;
        leader = leadership;
        donor = journal;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(listener);
        connections.forEach(CloseHelper::quietClose);
    }

    private static ServerSocket bind(final InetSocketAddress address) {
        ServerSocket socket = null;
        try {
            socket = new ServerSocket();
            socket.setReuseAddress(true);
            PortPlaceholder.beforeBind(PortPlaceholder.Protocol.TCP, address.getPort());
            socket.bind(new InetSocketAddress(address.getHostString(), address.getPort()));
            return socket;
        } catch (final IOException e) {
            CloseHelper.quietClose(socket);
            throw new UnfitMemberException(
                    "cannot bind the TCP port for journal copies: address=" + address + ": " + e);
        }
    }

    private static void start(final Runnable task) {
        final Thread thread = new Thread(task, "gate-transfer");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                final Socket socket = listener.accept();
                connections.add(socket);
                if (connections.size() > CONNECTIONS_MAX || listener.isClosed()) {
                    CloseHelper.quietClose(connections.poll());
                }
                start(() -> serve(socket));
            } catch (final IOException e) {
                LOGGER.debug("cannot accept a connection for a journal copy", e);
            }
        }
    }

    private void serve(final Socket socket) {
        try (socket) {
            socket.setSoTimeout(Transfer.READ_TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            final DataInputStream in = new DataInputStream(socket.getInputStream());
            final DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            final int magic = in.readInt();
            if (in.readLong() != clusterId) {
                return;
            }
            if (magic == Transfer.MAGIC) {
                sendJournal(in, out);
            } else if (magic == Transfer.PASSES_MAGIC && donor != null) {
                // The receiver verifies its first pass, which takes as long as the journal is large.
                socket.setSoTimeout(0);
                socket.setKeepAlive(true);
                new JournalSender(files.journal(), in, out).sendPasses(donor);
            } else if (magic == Transfer.PARTITION_QUERY && donor != null) {
                out.writeInt(partition.index());
                out.writeInt(partition.count());
            } else if (magic == Transfer.END_QUERY) {
                Transfer.write(donor == null ? LogPoint.NONE : awaitEnd(), out);
            }
            out.flush();
        } catch (final IOException | UncheckedIOException e) {
            // The receiver reports it and tries again.
            LOGGER.debug("a journal copy was interrupted: peer={}", socket.getRemoteSocketAddress(), e);
        } finally {
            connections.remove(socket);
        }
    }

    private void sendJournal(final DataInputStream in, final DataOutputStream out) throws IOException {
        final Donor journal = donor;
        out.writeLong(journal != null ? journal.position() : unavailability());
        out.writeBoolean(journal != null && leader.isServing());
        out.flush();
        if (in.read() > 0 && journal != null) {
            new JournalSender(files.journal(), in, out).send(journal);
        }
    }

    private LogPoint awaitEnd() {
        try {
            return leader.confirmEnd().get(Transfer.RESPONSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (final ExecutionException | TimeoutException unconfirmed) {
            return LogPoint.NONE;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return LogPoint.NONE;
        }
    }

    private long unavailability() {
        return files.hasEverHadJournal() ? Transfer.UNAVAILABLE : Transfer.NO_JOURNAL;
    }
}
