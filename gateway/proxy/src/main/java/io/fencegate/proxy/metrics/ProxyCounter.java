package io.fencegate.proxy.metrics;

import java.util.Locale;

/** What a proxy counts. */
public enum ProxyCounter {
    CONNECTIONS(true, "Open client connections."),
    BUFFERED_BYTES(true, "Memory that holds requests and unsent replies."),
    CONNECTIONS_ACCEPTED(false, "Connections that were accepted."),
    CONNECTIONS_REFUSED(false, "Connections that were refused at the connection limit."),
    CONNECTIONS_TIMED_OUT(false, "Connections closed for a stalled handshake, login, request or reader."),
    CONNECTIONS_OVER_LIMIT(false, "Connections closed for a lack of memory."),
    CONNECTIONS_FAILED(false, "Connections closed after an unexpected exception."),
    COMMANDS(false, "Commands that got a reply."),
    COMMAND_ERRORS(false, "Commands whose reply was an error."),
    PROTOCOL_ERRORS(false, "Requests that were not RESP or were too large."),
    LOGIN_FAILURES(false, "Logins that failed."),
    TLS_HANDSHAKE_FAILURES(false, "TLS handshakes that failed."),
    TLS_RELOADS(false, "Changes of the TLS files that took effect."),
    TLS_RELOAD_FAILURES(false, "Changes of the TLS files that were ignored as invalid."),
    TLS_CERTIFICATE_EXPIRY_SECONDS(true, "Unix time at which the certificate expires; 0 without TLS."),
    PARTITIONS(true, "Partitions that the proxy is configured with."),
    PARTITIONS_UNREACHABLE(true, "Partitions whose gateway the proxy cannot reach."),
    PRINCIPALS(true, "Logged-in principals whose sessions are in use."),
    PRINCIPALS_MAX(true, "Maximum number of logged-in principals."),
    BUFFERED_BYTES_MAX(true, "Limit on the memory that holds requests and unsent replies."),
    APPEND_BYTES(true, "Memory of the appends in progress."),
    APPEND_BYTES_MAX(true, "Limit on the memory of the appends in progress."),
    READ_BYTES(true, "Memory of the reads and lists in progress."),
    READ_BYTES_MAX(true, "Limit on the memory of the reads and lists in progress."),
    JAVA_CLIENTS(true, "Java clients whose messages the proxy relays."),
    JAVA_CLIENTS_MAX(true, "Maximum number of Java clients."),
    DATAGRAMS_DROPPED(false, "Datagrams dropped as forged, changed, replayed, unsealed, or of an ended session.");

    private final boolean isGauge;
    private final String help;

    ProxyCounter(final boolean isGauge, final String help) {
        this.isGauge = isGauge;
        this.help = help;
    }

    /** Returns the Prometheus name without a prefix, such as {@code commands_total}. */
    public String metricName() {
        return name().toLowerCase(Locale.ROOT) + (isGauge ? "" : "_total");
    }

    /** Returns whether the value can also fall. */
    public boolean isGauge() {
        return isGauge;
    }

    public String help() {
        return help;
    }
}
