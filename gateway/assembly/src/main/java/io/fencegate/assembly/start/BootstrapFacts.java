package io.fencegate.assembly.start;

/**
 * What is known when a sequencer node has no log, and the others have none either.
 *
 * @param isFirstNode whether node 0 runs here. A cluster forms only with all its nodes, so one of them asks for it.
 * @param isRequested whether the operator has asked for a new sequencer, or {@code up} runs here for the first time
 * @param hasGrantDelay whether {@code sequencer.grant.delay} is set, so that earlier holders are outwaited
 * @param hasServed whether a gateway member of this host has had a journal
 */
public record BootstrapFacts(
        Kind kind, boolean isFirstNode, boolean isRequested, boolean hasGrantDelay, boolean hasServed) {

    /** Where the node runs. */
    public enum Kind {
        /** In a sequencer without {@code fencegate server}. */
        SEQUENCER,
        /** On a host of a cluster in which no host was restored. */
        HOST,
        /** On the host that was restored. */
        RESTORED_HOST,
        /** On a host whose peer was restored. */
        BESIDE_RESTORED_HOST
    }

    /** The result of {@link StartRules#decide(BootstrapFacts)}. */
    public enum Decision {
        ALLOW,
        /** An empty directory may be a volume that is not mounted. */
        REFUSE_NOT_CREATED,
        /** The host has served, so holders of the lost sequencer may still work. */
        REFUSE_LOG_LOST,
        /** Only the restored host may bring data into the new cluster. */
        REFUSE_DATA_BESIDE_RESTORE
    }
}
