package io.fencegate.core.lease;

import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Principal;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeasePage;
import io.fencegate.core.lease.command.LeaseVisitor;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.TokenSequence;
import org.agrona.DirectBuffer;

/** What the lease table and its reference implementation share, so that both run the same scenarios. */
interface LeaseRules {
    void acquire(DecodedCommand command, long logTimeMs);

    void renew(DecodedCommand command, long logTimeMs);

    void release(DecodedCommand command, long logTimeMs);

    void cancelWait(DecodedCommand command, long logTimeMs);

    void revoke(DecodedCommand command, long logTimeMs);

    /** In tests the proof 1 is a gateway's; every other one is none. */
    void raiseFloor(CachedCommandKind kind, DecodedCommand command, long logTimeMs);

    void describe(DecodedCommand command, long logTimeMs);

    void watch(DecodedCommand command, long sessionId);

    void unwatch(DecodedCommand command);

    void endSession(long sessionId);

    long sweep(long logTimeMs, int workMax);

    DirectBuffer list(LeasePage page, long logTimeMs, LeaseVisitor visitor);

    /** Rules of who may do what: also changed by hand. */
    AccessTable access();

    /** How much there may be: also changed by hand. */
    LiveLimits limits();

    boolean isOwner(Principal principal, long clientId);

    /** The token sequence, which tests may move to the end of a term. */
    TokenSequence tokens();

    /** Counts that both must agree on. */
    String counts();

    /** Goes on with a copy made of a snapshot, if it can take one. */
    LeaseRules snapshotAndRestore();
}
