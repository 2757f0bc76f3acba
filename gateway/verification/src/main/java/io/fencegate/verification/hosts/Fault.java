package io.fencegate.verification.hosts;

import io.fencegate.verification.harness.Faults;
import java.util.List;

/** A kind of fault and the host that it hits, named like {@code kill/gateway}. */
record Fault(FaultKind kind, Target target) {
    /** How a fault's host is chosen. */
    enum Target {
        /** The host of the sequencer's leader. */
        SEQUENCER,
        /** The host of the gateway's leader. */
        GATEWAY,
        /** A host that has neither leader. */
        FOLLOWER,
        /** The host through whose proxy a Redis client is appending. */
        PROXY,
        /** The fault chooses its hosts itself. */
        NONE
    }

    /** Returns each of some kinds with each of its targets. */
    static List<Fault> of(final List<FaultKind> kinds) {
        return kinds.stream()
                .flatMap(kind -> kind.targets().stream().map(target -> new Fault(kind, target)))
                .toList();
    }

    @Override
    public String toString() {
        return target == Target.NONE ? kind.toString() : kind + "/" + Faults.nameOf(target);
    }
}
