package io.fencegate.verification.combined.client;

import io.fencegate.client.Receipt;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.checker.model.ResourceModel;
import io.fencegate.verification.checker.model.StoredRecord;
import io.fencegate.verification.checker.model.Write;
import io.fencegate.verification.harness.Checks;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionException;

/**
 * One tenure in which writes time out, and the holder goes on without repeating them, as the manual says. Its next write
 * must not overtake them, and may fail on their account only if one was refused. Not thread-safe.
 */
public final class TimedOutWrites implements AutoCloseable {
    /** The same for every write, so that a disk that is too full for one is too full for the next. */
    private static final int PAYLOAD_LENGTH = 16 << 10;

    private final FencegateConnection connection;
    private final ResourceModel resource;
    private final Random random;
    private final HeldLock held;
    private long offsetNext;
    private Write lastTimedOut;
    private Outcome outcome = Outcome.UNKNOWN;

    /** How a holder learns what has become of its writes. */
    public enum Outcome {
        STORED,
        REFUSED,
        /** Another fault has ended the tenure first. */
        UNKNOWN
    }

    private TimedOutWrites(
            final FencegateConnection connection,
            final HeldLock held,
            final ResourceModel resource,
            final Random random) {
        this.connection = connection;
        this.held = held;
        this.resource = resource;
        this.random = random;
    }

    /**
     * Acquires a resource's lock and writes: once, or else until the disk is too full. Returns empty if an injected fault
     * explains a failure.
     */
    public static Optional<TimedOutWrites> tryBegin(
            final FencegateConnection connection,
            final ResourceModel resource,
            final boolean isDiskFull,
            final Random random) {
        try {
            final HeldLock held = connection.mutex(resource.name()).acquire();
            final TimedOutWrites tenure = new TimedOutWrites(connection, held, resource, random);
            if (tenure.tryWriteFirst(isDiskFull)) {
                return Optional.of(tenure);
            }
            tenure.close();
            return Optional.empty();
        } catch (final NotReachableException slow) {
            return Optional.empty();
        } catch (final InterruptedException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    private boolean tryWriteFirst(final boolean isDiskFull) {
        try {
            offsetNext = held.nextOffset();
            do {
                write();
            } while (isDiskFull);
            return true;
        } catch (final RefusedException refused) {
            if (refused.verdict() != Verdict.STORAGE_FULL) {
                throw refused;
            }
            return isDiskFull;
        } catch (final NotReachableException | LockLostException | InDoubtException otherFault) {
            return false;
        }
    }

    /** Sends one or two writes to a gateway that is paused, and waits until each has timed out. */
    public void timeOut() {
        for (int count = 1 + random.nextInt(2); count > 0; count--) {
            final byte[] payload = nextPayload();
            lastTimedOut = resource.add(held.token(), StoredRecord.contentOf(payload));
            try {
                final Receipt receipt = random.nextBoolean()
                        ? held.write(payload)
                        : held.writeAsync(payload).join();
                throw Checks.violation("a paused gateway has acknowledged " + receipt);
            } catch (final WriteUnansweredException expected) {
                offsetNext++;
            } catch (final CompletionException failed) {
                if (!(failed.getCause() instanceof WriteUnansweredException)) {
                    throw failed;
                }
                offsetNext++;
            }
        }
    }

    /** Returns whether the gateway responds to a read, which it does after the writes of the same session. */
    public boolean isGatewayBack() {
        try {
            connection.read(resource.name());
            return true;
        } catch (final NotReachableException notYet) {
            return false;
        }
    }

    /** Writes again once the gateway runs and has space. */
    public Outcome writeOn() {
        try {
            write();
            outcome = Outcome.STORED;
        } catch (final IllegalStateException | RefusedException reported) {
            outcome = Outcome.REFUSED;
        } catch (final NotReachableException | LockLostException | InDoubtException otherFault) {
            outcome = Outcome.UNKNOWN;
        }
        return outcome;
    }

    private void write() {
        final byte[] payload = nextPayload();
        final Write write = resource.add(held.token(), StoredRecord.contentOf(payload));
        final Receipt receipt;
        try {
            receipt = write.send(() -> held.write(payload));
        } catch (final IllegalStateException earlierRefusal) {
            write.onAbsent();
            lastTimedOut.onAbsent();
            throw earlierRefusal;
        }
        if (receipt.offset() != offsetNext++) {
            throw Checks.violation("a write has overtaken one that timed out, without an exception: resource="
                    + resource.name() + " offset=" + receipt.offset() + " instead of " + (offsetNext - 1));
        }
    }

    private byte[] nextPayload() {
        final byte[] payload = new byte[PAYLOAD_LENGTH];
        for (int i = 0; i < payload.length; i++) {
            payload[i] = (byte) ('a' + random.nextInt(26));
        }
        return payload;
    }

    @Override
    public void close() {
        try {
            held.close();
        } catch (final FencegateException failed) {
            if (outcome == Outcome.STORED) {
                throw Checks.violation("a release has thrown, although every write is stored: " + failed);
            }
        }
    }
}
