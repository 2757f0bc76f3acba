package io.fencegate.spring;

import io.fencegate.client.connection.ConnectionString;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** The {@code fencegate.*} properties of an application. */
@ConfigurationProperties("fencegate")
public final class FencegateProperties {
    private String url = ConnectionString.LOCAL;
    private String election;
    private String lockPrefix = "";

    /** Creates the defaults. */
    public FencegateProperties() {}

    /** {@return the connection string, which may contain a secret} */
    public String getUrl() {
        return url;
    }

    /**
     * Sets {@code fencegate.url}.
     *
     * @param url the connection string
     */
    public void setUrl(final String url) {
        this.url = url;
    }

    /** {@return the name of the election that the application joins, or null} */
    public String getElection() {
        return election;
    }

    /**
     * Sets {@code fencegate.election}.
     *
     * @param election the name of the lock that the leader holds
     */
    public void setElection(final String election) {
        this.election = election;
    }

    /** {@return the text before the lock names of ShedLock and the lock registry} */
    public String getLockPrefix() {
        return lockPrefix;
    }

    /**
     * Sets {@code fencegate.lock-prefix}.
     *
     * @param lockPrefix the text before the lock names of ShedLock and the lock registry
     */
    public void setLockPrefix(final String lockPrefix) {
        this.lockPrefix = lockPrefix;
    }
}
