package io.fencegate.client.connection.engine.loop;

/** Why a lock is lost. The first ones end all locks of a connection, because its polling client is gone. */
public enum LossReason {
    CLOSED("the connection was closed"),
    FAILED("the connection failed"),
    OUT_OF_MEMORY("the JVM ran out of memory"),
    DRIVER_FAILED("the embedded media driver failed"),
    SERVER_MOVED("the local Fencegate restarted on other ports"),
    GATEWAY_ADDED("the deployment has got a gateway, and the locks so far have raised no fence"),
    PROXIES_CHANGED("the proxies now have other partitions or gateway members"),

    ENDED("its lease expired or was revoked"),
    UNCONFIRMED("the sequencer confirmed no renewal within the TTL"),
    UNCONFIRMED_BY_SERVICE("its lock service no longer confirms it"),
    TTL_PASSED("its TTL has passed"),
    FENCED("the gateway no longer accepts its writes"),
    SUCCEEDED("a successor has the higher token"),
    LEADER_OVERDUE("its leader was still running one TTL after the connection was closed"),
    HANDLE_COLLECTED("its HeldLock was garbage collected without being closed"),
    THREAD_ENDED("its thread ended without unlocking it");

    private final String clause;

    LossReason(final String clause) {
        this.clause = clause;
    }

    /** Returns the text that follows "because". */
    public String clause() {
        return clause;
    }
}
