package io.fencegate.core.fence;

import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Token;

/**
 * Binds a journal to one issuer: that of its fences at or above the token floor. Each fence stores its issuer's mark,
 * so the binding needs no stored state of its own, and a floor above every fence ends it.
 *
 * <p>Not thread-safe.
 */
public final class IssuerBinding {
    /** External tokens may be this far above the floor, so that there is always room for a higher floor. */
    public static final long RANGE = 1L << 61;

    private static final long UNBOUND = 0;

    private final IssuerRule rule;
    private final long floor;
    private long mark = UNBOUND;
    private long tokenHighest;
    private boolean hasForeignFence;

    /** Finds the issuer of a table's fences. The table's token floor must already be set. */
    public IssuerBinding(final IssuerRule rule, final FenceTable fences) {
        this.rule = rule;
        floor = fences.floor();
        tokenHighest = fences.reclaimedToken();
        for (int handle = 0; handle < fences.size(); handle++) {
            if (!fences.isVacant(handle) && fences.token(handle) >= floor) {
                hasForeignFence |= !allows(fences.seal(handle)) && !isStoredByScript(fences.seal(handle));
                onRaised(fences.token(handle), fences.seal(handle));
            }
        }
    }

    /** Up to 0.5.0, a bare number could bind a journal of any kind. Such a journal keeps that issuer. */
    private boolean isStoredByScript(final long seal) {
        return mark == UNBOUND && rule.isExternal() && rule.issuer() == null && seal == Issuer.UNNAMED.mark();
    }

    /** {@return whether the table had a fence of an issuer that the rule does not allow} */
    public boolean hasForeignFence() {
        return hasForeignFence;
    }

    /** Returns whether the issuer of the grant with this seal may raise a fence. */
    public boolean allows(final long seal) {
        return mark == UNBOUND ? rule.allows(seal) : seal == mark;
    }

    /** Returns whether this gateway's issuer can have issued a token. */
    public boolean isWellFormed(final long token) {
        return rule.isExternal() ? token > 0 && token - floor <= RANGE : Token.isValid(token);
    }

    /** {@return whether seals are an issuer's marks, which no key verifies} */
    public boolean isExternal() {
        return rule.isExternal();
    }

    /** {@return whether tokens rise across resources, as reclaiming requires} */
    public boolean isOrderedAcrossResources() {
        return !Issuer.isMark(mark, Issuer.Kind.COUNTER);
    }

    /** Records a raised fence and the seal of its grant. */
    public void onRaised(final long token, final long seal) {
        tokenHighest = Math.max(tokenHighest, token);
        mark = rule.isExternal() ? seal : UNBOUND;
    }

    /** {@return the highest token that a new issuer has to exceed} */
    public long tokenHighest() {
        return Math.max(tokenHighest, floor - 1);
    }
}
