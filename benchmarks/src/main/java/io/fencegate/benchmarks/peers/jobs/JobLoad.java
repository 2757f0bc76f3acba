package io.fencegate.benchmarks.peers.jobs;

import java.util.List;

/** What the clients of a job do, as commands of {@link io.fencegate.benchmarks.peers.load.PeerLoad}. */
enum JobLoad {
    CYCLE("lock, write, unlock", "open-cycles 1 %d WRITE", "cycle", 0, "contend"),
    UPDATE("lock, read, write, unlock", "open-cycles 1 %d UPDATE", "cycle", 0, "contend"),
    /** Back to back, each acquire would wait for the commit of the release before it. */
    NO_WAIT("lock, write, unlock without waiting, every 40 ms", "open-cycles 1 %d NO_WAIT", "cycle", 25, "contend"),
    NEW_CYCLE("lock, write, unlock of a new name", "open-new-names %d WRITE", "new-names", 25, "check-new-names"),
    NEW_UPDATE(
            "lock, read, write, unlock of a new name", "open-new-names %d UPDATE", "new-names", 25, "check-new-names"),
    NEW_NO_WAIT(
            "lock, write, unlock without waiting, of a new name",
            "open-new-names %d NO_WAIT",
            "new-names",
            25,
            "check-new-names"),
    EVERYDAY("a cycle every 20 ms in new processes", "open-new-names %d WRITE", "new-names", 50, "check-new-names"),
    EVERYDAY_UPDATE(
            "lock, read, write, unlock every 20 ms in new processes",
            "open-cycles 1 %d UPDATE",
            "cycle",
            50,
            "contend"),
    SINGLE_CALL(
            "the single call on 1,000 names in turn",
            "open-single-calls 1000 %d",
            "single-calls",
            0,
            "check-single-calls"),
    /** A cluster is too slow to get beyond the first use of 1,000 names. */
    SINGLE_CALL_FEW(
            "the single call on 16 names in turn", "open-single-calls 16 %d", "single-calls", 0, "check-single-calls"),
    LARGE("64 threads write 60 KB records", "open-shared 64 60000", "write-only", 0, "check-writes"),
    OWN_LOCKS("lock, write, unlock by 64 threads", "open-cycles 64 %d WRITE", "cycle", 0, "contend"),
    ASYNC("writeAsync", "open 1 %d", "pipeline", 1000, "fence-pipeline"),
    /** A commit of 20 ms leaves room for 200,000 writes a second. */
    ASYNC_DEEP("writeAsync with 4,000 pending", "open 1 %d", "pipeline", 4000, "fence-pipeline"),
    READ("linearizable read", "open 1 %d", "read-last", 0, "fence"),
    THREADS("blocking writes of 16 threads", "open-shared 16 %d", "write", 0, "fence"),
    WRITE("blocking write", "open 1 %d", "write", 0, "fence"),
    PACED("blocking write every 0.5 ms", "open 1 %d", "write", 2000, "fence"),
    SLOW("blocking write every 5 ms", "open 1 %d", "write", 200, "fence"),
    /** The file is in the parent of the processes' working directories, which is the system's own. */
    CONTENDED("hand-overs of a lock among 8 processes", "open-contender ../holder", "hand-over", 0, "contend");

    private static final int CONTENDERS = 8;

    private final String title;
    private final String setUp;
    private final String command;
    private final int argument;
    private final String proof;

    JobLoad(final String title, final String setUp, final String command, final int argument, final String proof) {
        this.title = title;
        this.setUp = setUp;
        this.command = command;
        this.argument = argument;
        this.proof = proof;
    }

    /** Returns the command that connects the clients of one process, for payloads of a length. */
    String setUp(final int length) {
        return setUp.replace("%d", Integer.toString(length));
    }

    /** Returns the command that measures a block. */
    String command() {
        return command;
    }

    /** Returns that command's rate or window. */
    int argument() {
        return argument;
    }

    /** Returns the command that shows afterwards that a stale writer, or a second holder, is refused. */
    String proof() {
        return proof;
    }

    /** Returns whether it is measured from the start of the processes, without a warm-up. */
    boolean isCold() {
        return this == EVERYDAY || this == EVERYDAY_UPDATE;
    }

    /** Returns the number of client processes. */
    int processes() {
        return this == CONTENDED ? CONTENDERS : 1;
    }

    /** Returns the names of the peers that it is compared with. */
    List<String> peers() {
        return this == CONTENDED ? List.of("etcd", "zookeeper") : List.of("redis", "valkey");
    }

    @Override
    public String toString() {
        return title;
    }
}
