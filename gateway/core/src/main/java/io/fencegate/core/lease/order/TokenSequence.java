package io.fencegate.core.lease.order;

import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;

/**
 * Issues unique, increasing tokens. A token's term is the leadership term plus the term offset, and its serial counts
 * the grants of that leadership term from 1. The next leader's term is higher, so a token is never issued again even if
 * its grant was lost from the log.
 *
 * <p>That also holds if the command that raised the term offset is lost, so that the offset falls back. Offsets are
 * multiples of 2^16, so two leadership terms less than 2^16 apart give different sums whatever their offsets are. A
 * token could repeat only if 65,536 or more leadership terms followed the lost command, without another raise, and
 * reached exactly the lost sum.
 *
 * <p>In the {@linkplain TokenClock clock range}, tokens must not overtake the clock, so a leadership term cannot have a
 * token term of its own. The range is divided into rounds of 64 ms, and each round into 256 blocks. A leadership term
 * uses only its own block of each round, so terms less than 256 apart never share a token, whatever the log has lost.
 * The term offset is then whatever gives the block's token term.
 *
 * <pre>
 *   62                          26 25              18 17             0
 *  +------------------------------+------------------+----------------+
 *  |            round             | leadership term  | count, from 1  |
 *  +------------------------------+------------------+----------------+
 * </pre>
 *
 * <p>Driven by the log; not thread-safe.
 */
public final class TokenSequence {
    /** Returned when no token is left in this leadership term or at all, or no leadership term has started. */
    public static final long EXHAUSTED = 0;

    /** Below the clock range, the term offset is a multiple of this, so closer terms never share a token term. */
    public static final long TERM_OFFSET_STEP = 1L << 16;

    /** The value that means no leadership term. */
    public static final long NO_TERM = -1;

    /** The bits of a token in the clock range that are below its round. */
    public static final int ROUND_SHIFT = 26;

    /** Puts a new term above 786,000 grants that the log may have lost, and takes 256 ms of the clock. */
    public static final long ROUNDS_PER_TERM = 4;

    private static final int BLOCK_SHIFT = 18;
    private static final long COUNT_MAX = (1L << BLOCK_SHIFT) - 1;
    private static final long BLOCKS = 1L << (ROUND_SHIFT - BLOCK_SHIFT);
    private static final long ROUND_LAST = Long.MAX_VALUE >>> ROUND_SHIFT;

    private boolean hasClockRange;
    private long timestampMs;
    private long termOffset;
    private long leadershipTermId = NO_TERM;
    private long serial;

    /** The first token since the last new leadership term, raise or restore. */
    private long tokenAfterJump;

    /** Starts with a term offset of 0. */
    public TokenSequence() {
        this(0);
    }

    /**
     * Starts above the tokens that an earlier sequencer may have issued.
     *
     * @param termOffset 0 or a positive multiple of {@link #TERM_OFFSET_STEP}, up to {@link Token#TERM_MAX}
     * @throws IllegalArgumentException if the offset is invalid
     */
    public TokenSequence(final long termOffset) {
        if (!isTermOffset(termOffset)) {
            throw new IllegalArgumentException("invalid term offset: termOffset=" + termOffset);
        }
        this.termOffset = termOffset;
    }

    /** Switches on the rules of the clock range, which all nodes must do at the same position in the log. */
    public void enableClockRange() {
        hasClockRange = true;
    }

    /** Returns whether the rules of the clock range are switched on. */
    public boolean hasClockRange() {
        return hasClockRange;
    }

    /** Sets the timestamp of the current log entry, since the Unix epoch. Only {@link #raiseAbove} depends on it. */
    public void onClock(final long timestampMs) {
        this.timestampMs = timestampMs;
    }

    /**
     * Starts a leadership term, whose serials count from 1. Repeating the current term changes nothing.
     *
     * @throws IllegalStateException if the term is negative or below the current one
     */
    public void onTerm(final long leadershipTermId) {
        if (leadershipTermId < 0 || leadershipTermId < this.leadershipTermId) {
            throw new IllegalStateException("the leadership term must not be negative or decrease: leadershipTermId="
                    + leadershipTermId + " current=" + this.leadershipTermId);
        }
        final long terms = leadershipTermId - this.leadershipTermId;
        if (terms > 0 && isInClockRange() && leadershipTermId <= term()) {
            final long round = round() + terms * ROUNDS_PER_TERM;
            this.leadershipTermId = leadershipTermId;
            startRound(round);
        } else if (terms > 0) {
            this.leadershipTermId = leadershipTermId;
            serial = 0;
        }
        if (terms > 0) {
            onJump();
        }
    }

    private void onJump() {
        tokenAfterJump = peek();
    }

    /** Returns whether no new leadership term, raise or restore has followed a token that was issued. */
    public boolean isSinceLastJump(final long token) {
        return token >= tokenAfterJump;
    }

    /** Issues a token above all earlier ones, or returns {@link #EXHAUSTED}. */
    public long next() {
        if (isExhausted()) {
            return EXHAUSTED;
        }
        serial++;
        final long token = Token.of(term(), serial);
        if ((serial & COUNT_MAX) == COUNT_MAX && isInClockRange()) {
            startRound(round() + 1);
        }
        return token;
    }

    /** Returns what {@link #next} would return, without issuing it. */
    public long peek() {
        return isExhausted() ? EXHAUSTED : Token.of(leadershipTermId + termOffset, serial + 1);
    }

    /** Returns whether {@link #next} would return {@link #EXHAUSTED}. */
    public boolean isExhausted() {
        return leadershipTermId == NO_TERM
                || serial == Token.SERIAL_MAX
                || leadershipTermId > Token.TERM_MAX - termOffset;
    }

    /**
     * Raises the term offset by the fewest steps that put all future tokens above a given one. The serial continues.
     * For a token in the clock range, it continues at the clock if that is higher: a sequencer that needs a raise may
     * have lost later tokens, which nobody reports.
     *
     * @param token any positive number, usually a token from an earlier incarnation of the sequencer
     * @return {@code FLOOR_RAISED}; or, without any change, {@code FLOOR_KEPT} if the next token is already higher and
     *     {@code TOKENS_EXHAUSTED} if no higher term is left
     */
    public LeaseVerdict raiseAbove(final long token) {
        if (leadershipTermId == NO_TERM || leadershipTermId > Token.TERM_MAX - termOffset) {
            return LeaseVerdict.TOKENS_EXHAUSTED;
        }
        // After a term's last serial, the next token is the first of the next term.
        final boolean isTermExhausted = serial == Token.SERIAL_MAX;
        final long nextTerm = leadershipTermId + termOffset + (isTermExhausted ? 1 : 0);
        final long nextSerial = isTermExhausted ? 1 : serial + 1;
        final long termGap = Token.term(token) - nextTerm;
        final boolean isSerialAbove = nextSerial > Token.serial(token);
        if (termGap < 0 || termGap == 0 && isSerialAbove) {
            return LeaseVerdict.FLOOR_KEPT;
        }
        if (hasClockRange && token >= TokenClock.START) {
            final long round = (Math.max(token, TokenClock.at(timestampMs)) >>> ROUND_SHIFT) + 1;
            if (round > ROUND_LAST) {
                return LeaseVerdict.TOKENS_EXHAUSTED;
            }
            startRound(round);
            onJump();
            return LeaseVerdict.FLOOR_RAISED;
        }
        final boolean isEqualTermEnough = termGap % TERM_OFFSET_STEP == 0 && isSerialAbove;
        final long raisedBy = (termGap / TERM_OFFSET_STEP + (isEqualTermEnough ? 0 : 1)) * TERM_OFFSET_STEP;
        if (nextTerm + raisedBy > Token.TERM_MAX) {
            return LeaseVerdict.TOKENS_EXHAUSTED;
        }
        termOffset += raisedBy;
        onJump();
        return LeaseVerdict.FLOOR_RAISED;
    }

    /** Returns what is added to the leadership term to give the term of a token. */
    public long termOffset() {
        return termOffset;
    }

    /** Returns the current leadership term, or {@link #NO_TERM}. */
    public long leadershipTermId() {
        return leadershipTermId;
    }

    /** Returns the serial of the last token issued in this leadership term, or 0 if there is none. */
    public long serial() {
        return serial;
    }

    /**
     * Restores the sequence from a snapshot.
     *
     * @throws IllegalStateException if the values are invalid
     */
    public void restore(final long termOffset, final long leadershipTermId, final long serial) {
        final boolean isOfClockRange = termOffset >= 0
                && termOffset <= Token.TERM_MAX
                && leadershipTermId + termOffset >= Token.term(TokenClock.START);
        if (!(isTermOffset(termOffset) || isOfClockRange)
                || leadershipTermId < NO_TERM
                || serial < 0
                || serial > Token.SERIAL_MAX
                || (leadershipTermId == NO_TERM && serial != 0)) {
            throw new IllegalStateException("invalid token sequence state: termOffset=" + termOffset
                    + " leadershipTermId=" + leadershipTermId + " serial=" + serial);
        }
        this.termOffset = termOffset;
        this.leadershipTermId = leadershipTermId;
        this.serial = serial;
        onJump();
    }

    private long term() {
        return leadershipTermId + termOffset;
    }

    private boolean isInClockRange() {
        return hasClockRange
                && leadershipTermId != NO_TERM
                && term() >= Token.term(TokenClock.START)
                && term() <= Token.TERM_MAX;
    }

    private long round() {
        return (term() << Token.SERIAL_BITS | serial) >>> ROUND_SHIFT;
    }

    /** Continues in this leadership term's block of a round. After the last round, no token is left. */
    private void startRound(final long round) {
        final long start =
                round > ROUND_LAST ? Long.MAX_VALUE : round << ROUND_SHIFT | leadershipTermId % BLOCKS << BLOCK_SHIFT;
        termOffset = Token.term(start) - leadershipTermId;
        serial = Token.serial(start);
    }

    private static boolean isTermOffset(final long termOffset) {
        return termOffset >= 0 && termOffset <= Token.TERM_MAX && termOffset % TERM_OFFSET_STEP == 0;
    }
}
