package io.fencegate.core.grant;

import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.zip.CRC32C;

/**
 * A source of fencing tokens other than the sequencer, written {@code kind:name}. Its grants carry its {@link #mark()}
 * in place of a seal. A mark prevents mistakes, but is no secret: anyone can compute it.
 *
 * <p>Immutable and thread-safe.
 *
 * @param kind the kind of token that it issues
 * @param name distinguishes the issuers of one kind: 1 to 64 letters, digits, dots, hyphens and underscores
 */
public record Issuer(Kind kind, String name) {
    /** The issuer of a bare number, as in {@code fencegate write --token}. */
    public static final Issuer UNNAMED = new Issuer(Kind.COUNTER, "default");

    /** An external grant has no lease at a sequencer, but every grant names a TTL. */
    private static final long TTL_MS = 1;

    private static final int MARK_PREFIX = 0x4647_5800;

    /** The kind of token that an issuer issues. The ordinal is part of the mark, and never changes. */
    public enum Kind {
        /** The {@code czxid} of a ZooKeeper lock node. */
        ZOOKEEPER,
        /** The {@code create_revision} of an etcd lock key. */
        ETCD,
        /** Any number that rises for each resource on its own, such as a znode's {@code cversion}. */
        COUNTER;

        /**
         * Parses a kind.
         *
         * @param text its name in any case
         * @return the kind
         * @throws IllegalArgumentException if there is none of that name
         */
        public static Kind parse(final String text) {
            return Arrays.stream(values())
                    .filter(kind -> kind.name().equalsIgnoreCase(text))
                    .findAny()
                    .orElseThrow(() ->
                            new IllegalArgumentException("the kind of issuer must be zookeeper, etcd or counter"));
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Validates the name.
     *
     * @param kind the kind of token that it issues
     * @param name distinguishes the issuers of one kind: 1 to 64 letters, digits, dots, hyphens and underscores
     * @throws IllegalArgumentException if it is invalid
     */
    public Issuer {
        Objects.requireNonNull(kind, "kind");
        if (!name.matches("[\\w.-]{1,64}")) {
            throw new IllegalArgumentException(
                    "an issuer's name is 1 to 64 letters, digits, dots, hyphens and underscores");
        }
    }

    /**
     * Parses an issuer.
     *
     * @param text {@code kind:name}
     * @return the issuer
     * @throws IllegalArgumentException if the text is invalid
     */
    public static Issuer parse(final String text) {
        final int colon = text.indexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("an issuer is KIND:NAME, such as zookeeper:4f1c09d27be35a68");
        }
        return new Issuer(Kind.parse(text.substring(0, colon)), text.substring(colon + 1));
    }

    /**
     * Checks whether a grant's seal is an issuer's mark.
     *
     * @param seal of a grant
     * @return false for 0, and for all but one in a billion of the sequencer's seals
     */
    public static boolean isMark(final long seal) {
        return Integer.compareUnsigned((int) (seal >>> Integer.SIZE) - MARK_PREFIX, Kind.COUNTER.ordinal()) <= 0;
    }

    /**
     * Checks the kind of a mark.
     *
     * @param seal of a grant
     * @param kind of issuer
     * @return whether the seal is the mark of an issuer of that kind
     */
    public static boolean isMark(final long seal, final Kind kind) {
        return seal >>> Integer.SIZE == MARK_PREFIX + kind.ordinal();
    }

    /** {@return {@code 0x46475800} plus the kind in the upper half, and the name's CRC-32C in the lower} */
    public long mark() {
        final CRC32C crc = new CRC32C();
        for (int i = 0; i < name.length(); i++) {
            crc.update(name.charAt(i));
        }
        return (long) (MARK_PREFIX + kind.ordinal()) << Integer.SIZE | crc.getValue();
    }

    /**
     * Turns a token into a grant. Call it only once the lock is held: a waiter already has a higher number than the
     * holder.
     *
     * @param resource the resource name
     * @param token any positive number that rises with each holder of the resource
     * @return a grant whose holder is identified by the token, so that any process with that token can continue its
     *     writes
     * @throws IllegalArgumentException if the name is invalid, or the token is not positive
     */
    public Grant grant(final String resource, final long token) {
        return new Grant(resource, token, token, TTL_MS, mark());
    }

    @Override
    public String toString() {
        return kind + ":" + name;
    }
}
