package io.fencegate.assembly.start;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * What is known about the Raft nodes of one cluster that start in this process.
 *
 * @param nodes one for each directory that a node can have here
 * @param mayBootstrap whether the rules for {@link BootstrapFacts} allow a new cluster; asked only if it matters
 */
public record NodeFacts(Scope scope, List<Node> nodes, BooleanSupplier mayBootstrap) {

    /** How much of the cluster starts here. */
    public enum Scope {
        /** All nodes, as under {@code up}. */
        ALL_NODES,
        /** The node of {@code --node}, which has no peer. */
        ONLY_NODE,
        /** The node of {@code --node}, whose peers run elsewhere. */
        ONE_OF_SEVERAL
    }

    /**
     * One node's directory.
     *
     * @param hasLog whether it has a log, or files that its start will report as damaged
     * @param isCopy whether its files were copied or put back since the node last ran
     * @param isRolledBack whether a run has stored a proof that it lacks a part of its cluster's history
     */
    public record Node(boolean hasLog, boolean isCopy, boolean isRolledBack) {}

    /** The result of {@link StartRules#decide(NodeFacts)}. */
    public enum Decision {
        START,
        /** Start once a new cluster may form. The operator can ask for one while the node waits. */
        AWAIT_CREATION,
        /** Start once another member is ready. Its majority does without the copy, and finds out if it is outdated. */
        AWAIT_MAJORITY,
        REFUSE_ROLLED_BACK,
        REFUSE_COPY,
        REFUSE_NOT_CREATED
    }
}
