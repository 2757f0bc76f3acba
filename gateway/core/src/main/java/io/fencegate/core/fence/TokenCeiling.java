package io.fencegate.core.fence;

import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;
import java.util.function.LongConsumer;

/**
 * Decides which opens may be acknowledged before their fences are synced: those whose token is at or below a ceiling
 * that is on disk. A start that may have lost such a fence refuses every token up to the ceiling, so S3 holds.
 *
 * <p>A raised fence asks for a ceiling above its token. An idle gateway retires the ceiling, so that power loss refuses
 * no holder. For each change, the sync agent calls {@link #beginChange}, syncs the fence log, stores the ceiling, and
 * calls {@link #onStored}, in that order.
 *
 * <p>Shared by the event loop and the sync agent. Does not allocate.
 */
public final class TokenCeiling {
    /** The result of {@link #beginChange} if the stored ceiling stays. */
    public static final long UNCHANGED = -1;

    /** How long after the last raised fence a gateway retires its ceiling. */
    public static final long IDLE_NS = 10_000_000_000L;

    /** A heal past a ceiling uses up tokens, so those from this term on get none. They are left to rebuilds. */
    static final long TERM_LIMIT = Token.term(TokenClock.END);

    private final int headroom;
    private final long idleNs;
    private final LongConsumer witness;
    private volatile boolean isEnded;

    // Written by the event loop.
    private volatile long offsetAwaited;
    private volatile long tokenRaised;
    private volatile long requests;

    // Written by the sync agent.
    private volatile long ceiling;
    private volatile long requestsTaken;
    private long offsetSeen;
    private long activeNs;

    /**
     * Starts without a ceiling.
     *
     * @param headroom how many tokens a new ceiling is ahead of the fence that asked for it; 0 for no ceiling ever
     * @param idleNs the time without a new fence log entry after which the ceiling is retired
     * @param witness stores, where the next start finds it, the fence log offset that an early response relies on
     */
    public TokenCeiling(final int headroom, final long idleNs, final LongConsumer witness) {
        this.headroom = headroom;
        this.idleNs = idleNs;
        this.witness = witness;
    }

    /** Creates an instance with which every open waits for its sync. */
    public static TokenCeiling none() {
        return new TokenCeiling(0, IDLE_NS, offset -> {});
    }

    /** Asks for a new ceiling if a fence has used up half of the headroom. Event loop only. */
    public void onRaised(final long token) {
        if (needsRenewal(token) && (token > tokenRaised || !isRenewalWanted())) {
            tokenRaised = token;
            requests++;
        }
    }

    /** A ceiling stays in its token's term, so that the next leader's tokens are above it without a heal. */
    private boolean needsRenewal(final long token) {
        return headroom > 0
                && !isEnded
                && Token.term(token) < TERM_LIMIT
                && Token.serial(token) < Token.SERIAL_MAX - headroom
                && token + headroom / 2 > ceiling;
    }

    /**
     * Decides what the response to an open waits for. Event loop only.
     *
     * @param offset the end of the fence log, which holds the open's fence and which the sync agent can already see
     * @return the offset that must be synced first; 0 if the ceiling covers the token
     */
    public long offsetToAwait(final long token, final long offset) {
        if (token > ceiling) {
            offsetAwaited = offset;
            return offset;
        }
        witness.accept(offset);
        return 0;
    }

    /** Returns whether a response waits for a sync of the fence log. Any thread. */
    public boolean isSyncAwaited(final long syncedOffset) {
        return offsetAwaited > syncedOffset;
    }

    /** Returns whether a fence has asked for a new ceiling. Any thread. */
    public boolean isRenewalWanted() {
        return requests != requestsTaken;
    }

    /**
     * Decides the next ceiling. Sync agent only.
     *
     * @param appendedOffset the end of the fence log
     * @param nowNs monotonic time
     * @return a higher ceiling, 0 to retire it, or {@link #UNCHANGED}
     */
    public long beginChange(final long appendedOffset, final long nowNs) {
        if (appendedOffset != offsetSeen) {
            offsetSeen = appendedOffset;
            activeNs = nowNs;
        }
        final long requested = requests;
        final long token = requested == requestsTaken ? 0 : tokenRaised;
        requestsTaken = requested;
        if (token != 0 && needsRenewal(token)) {
            activeNs = nowNs;
            return token + headroom;
        }
        if (ceiling == 0 || !isEnded && nowNs - activeNs < idleNs) {
            return UNCHANGED;
        }
        // An open that still saw the ceiling has appended its fence, so the sync that follows covers it.
        ceiling = 0;
        return 0;
    }

    /** Makes the next change retire the ceiling, and allows no new one. Any thread. */
    public void end() {
        isEnded = true;
    }

    /** Starts to use the result of {@link #beginChange}, which is on disk. Sync agent only. */
    public void onStored(final long stored) {
        ceiling = stored;
    }
}
