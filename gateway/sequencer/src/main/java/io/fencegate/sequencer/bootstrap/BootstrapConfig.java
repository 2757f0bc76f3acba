package io.fencegate.sequencer.bootstrap;

import io.fencegate.core.lease.command.LeaseLimits;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The bootstrap configuration: the settings that affect responses but do not come from the log. They must be identical
 * on every node. Addresses are not included, because a node may move.
 *
 * <p>Immutable.
 *
 * @param members the number of members: 1, 3 or 5
 * @param tickMs the log time between two checks for expired leases and waits
 * @param limits the lease table's initial limits; later changes are commands in the log
 */
public record BootstrapConfig(int members, long tickMs, LeaseLimits limits) {
    /** Part of every digest in existing logs, so it never changes: new rules come with a {@link FeatureLevel}. */
    static final int RULES_VERSION = 1;

    /** Part of every digest in existing logs, so it never changes: newer versions come with a {@link FeatureLevel}. */
    private static final int BOOTSTRAP_PROTOCOL_VERSION = 1;

    private static final String ALGORITHM = "SHA-256";

    /** Returns the first 62 bits of the SHA-256 hash of {@link #toString()}. */
    public long digest() {
        try {
            final byte[] text = toString().getBytes(StandardCharsets.US_ASCII);
            final DirectBuffer hash =
                    new UnsafeBuffer(MessageDigest.getInstance(ALGORITHM).digest(text));
            return hash.getLong(0, ByteOrder.BIG_ENDIAN) >>> (Long.SIZE - BootstrapTimer.VALUE_BITS);
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not provide " + ALGORITHM, e);
        }
    }

    /** Returns all values in one line. This text is the digest's input, so its format must never change. */
    @Override
    public String toString() {
        return "members=" + members + " tickMs=" + tickMs + " leases=" + limits.leases() + " waitersPerResource="
                + limits.waitersPerResource() + " waiters=" + limits.waiters() + " clients=" + limits.clients()
                + " watches=" + limits.watches() + " watchesPerSession=" + limits.watchesPerSession()
                + " answersPerClient=" + limits.answersPerClient() + " answersKeptMs=" + limits.answersKeptMs()
                + " rules=" + RULES_VERSION + " protocol=" + BOOTSTRAP_PROTOCOL_VERSION;
    }
}
