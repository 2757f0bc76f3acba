package io.fencegate.verification.upgrade;

import io.fencegate.client.connection.FencedMutex;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.NotReachableException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Runs on the libraries of 0.5.0: holds one lock with the default TTL, writes numbered records, and between them
 * waits briefly for a lock that another client holds. A loss of its lock, or a grant of the other, ends it. For each
 * line of input it prints the number of its writes after one more; at "stop" it first releases its lock.
 *
 * <p>Its arguments are the URL and the two locks' names. {@code released/a32f0bee7/holder.py} does the same in Python.
 */
final class ReleasedHolder {
    private static final Duration WAIT = Duration.ofMillis(100);

    private ReleasedHolder() {}

    public static void main(final String[] args) throws IOException, InterruptedException {
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        long writes = 0;
        try (FencegateConnection gate = FencegateConnection.connect(args[0]);
                HeldLock held = gate.mutex(args[1]).acquire()) {
            String request = "";
            while (!request.equals("stop")) {
                request = in.ready() ? in.readLine() : "";
                requireTaken(gate.mutex(args[2]));
                held.write(Long.toString(++writes).getBytes(StandardCharsets.UTF_8));
                if (request.equals("go")) {
                    System.out.println(writes);
                }
            }
        }
        System.out.println(writes);
    }

    private static void requireTaken(final FencedMutex mutex) throws InterruptedException {
        try {
            if (mutex.tryAcquire(WAIT).isPresent()) {
                throw new IllegalStateException("another client's lock was granted: " + mutex);
            }
        } catch (final NotReachableException duringAnElection) {
            // The wait is shorter than an election.
        }
    }
}
