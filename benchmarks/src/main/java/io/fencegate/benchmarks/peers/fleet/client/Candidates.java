package io.fencegate.benchmarks.peers.fleet.client;

import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.peers.load.ClientErrors;
import io.fencegate.benchmarks.peers.load.FleetClient;
import io.fencegate.benchmarks.peers.load.FleetLoad;
import io.fencegate.client.connection.Candidate;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.LeaderElection;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Java clients that are candidates in one election. Thread-safe. */
public final class Candidates implements FleetClient.Factory {
    private static final long ELECTION_LIMIT_S = 40;

    /** Lets the last leader queue again before the next hand-over. */
    private static final long PAUSE_MS = 20;

    private final BlockingQueue<Term> terms = new LinkedBlockingQueue<>();
    private final Map<String, Candidate> candidates = new ConcurrentHashMap<>();
    private final String url;
    private Term current;

    /** One candidate's leadership. */
    private record Term(String leader, HeldLock held, long startNs) {}

    /** A client that has no lock of its own to lose. */
    record Client(FencegateConnection gate) implements FleetClient {
        @Override
        public boolean write() {
            return true;
        }

        @Override
        public boolean confirm() {
            return true;
        }

        @Override
        public void close() {
            gate.close();
        }
    }

    private Candidates(final String url) {
        this.url = url;
    }

    /** Serves a fleet's commands. The argument is a connection string. */
    public static void main(final String[] args) throws IOException {
        FleetLoad.serveProcess(new Candidates(args[0]), new ClientErrors());
    }

    @Override
    public FleetClient connect(final String name) {
        final FencegateConnection gate = FencegateConnection.connect(url);
        final LeaderElection election =
                gate.election("election-" + ProcessHandle.current().pid());
        candidates.put(name, election.join(held -> terms.add(new Term(name, held, System.nanoTime()))));
        return new Client(gate);
    }

    /** Hands over for that many seconds. Returns the median nanoseconds from a resignation to the successor's callback. */
    @Override
    public long run(final String command, final int seconds) throws Exception {
        current = nextTerm();
        final LoadDriver driver = BlockingCalls.timedDriver(this::handOver, 0);
        driver.run(Long.MAX_VALUE, TimeUnit.SECONDS.toNanos(seconds));
        terms.add(current);
        return (long) driver.result().nanosAt(50);
    }

    private long handOver() throws InterruptedException {
        Thread.sleep(PAUSE_MS);
        final long token = current.held().token();
        final long resignedNs = System.nanoTime();
        candidates.get(current.leader()).resign();
        current = nextTerm();
        if (current.held().token() <= token) {
            throw new IllegalStateException("a successor's token is not higher: token=" + token);
        }
        return current.startNs() - resignedNs;
    }

    /** Skips the terms of candidates that have been closed. */
    private Term nextTerm() throws InterruptedException {
        Term term;
        do {
            term = terms.poll(ELECTION_LIMIT_S, TimeUnit.SECONDS);
            if (term == null) {
                throw new IllegalStateException("nobody was elected: seconds=" + ELECTION_LIMIT_S);
            }
        } while (!term.held().isHeld());
        return term;
    }
}
