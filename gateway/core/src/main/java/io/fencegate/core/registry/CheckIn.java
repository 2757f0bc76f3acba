package io.fencegate.core.registry;

/**
 * A server's request to the registry. Repeating it changes no more than the time of the last check-in. Immutable.
 *
 * @param kind what to do
 * @param journal the server's journal
 * @param member the server's index; 0 for a single gateway
 * @param expected the stamp that the registry must have for this member
 * @param next the stamp to store; {@code expected} if nothing has changed
 * @param place a digest of the host's boot and the directory that the server runs on
 * @param position of the journal's last record
 * @param tokenHighest the highest token that the journal has fenced with, or 0
 * @param tokenRaise a token that the sequencer's future ones must be above, or 0
 * @param isStopping whether the server has stopped serving
 */
public record CheckIn(
        Kind kind,
        JournalEntry journal,
        int member,
        Stamp expected,
        Stamp next,
        long place,
        long position,
        long tokenHighest,
        long tokenRaise,
        boolean isStopping) {

    /** What a server asks for. The numeric codes are stable across releases. */
    public enum Kind {
        /** Returns what the registry knows of the partition. */
        LOOK(1),
        /** Like {@link #LOOK}, but issues the returned token, so that it can serve as a token floor. */
        FLOOR(2),
        /** Stores the progress of the registered journal. Registers it if its partition has none. */
        REPORT(3),
        /** Like {@link #REPORT}, but first replaces a journal with a lower floor. */
        REPLACE(4);

        private final int code;

        Kind(final int code) {
            this.code = code;
        }

        /** {@return the numeric code used on the wire} */
        public int code() {
            return code;
        }

        /** Returns the constant with a code, or null if there is none. */
        public static Kind ofCode(final int code) {
            for (final Kind known : values()) {
                if (known.code == code) {
                    return known;
                }
            }
            return null;
        }
    }

    /** Throws {@link IllegalArgumentException} if the member is out of range, or a count or token is negative. */
    public CheckIn {
        if (member < 0
                || member >= Progress.MEMBERS_MAX
                || (expected.count() | next.count() | position | tokenHighest | tokenRaise) < 0) {
            throw new IllegalArgumentException(
                    "a check-in needs a valid member, and no negative count, position or token: member=" + member);
        }
    }

    /** Returns a request that changes nothing. */
    public static CheckIn look(final JournalEntry journal) {
        return new CheckIn(Kind.LOOK, journal, 0, Stamp.NONE, Stamp.NONE, 0, 0, 0, 0, false);
    }

    /** Returns a request for a new token, which is above {@code tokenRaise} if the sequencer has a term left for it. */
    public static CheckIn floor(final JournalEntry journal, final long tokenRaise) {
        return new CheckIn(Kind.FLOOR, journal, 0, Stamp.NONE, Stamp.NONE, 0, 0, 0, tokenRaise, false);
    }

    /** {@return whether the request stores progress} */
    public boolean isReport() {
        return kind == Kind.REPORT || kind == Kind.REPLACE;
    }

    /** {@return whether only a server may send the request, because it changes the registry or the token floor} */
    public boolean needsAuthentication() {
        return isReport() || tokenRaise > 0;
    }
}
