package io.fencegate.core.registry;

/**
 * What the sequencer has last accepted from a gateway, or from one member. Immutable.
 *
 * @param stamp of the report
 * @param place a digest of the host's boot and the directory that the server runs on
 * @param position of its journal's last record
 * @param seenMs the log's timestamp at the server's last check-in, or 0 if it has stopped
 */
public record Report(Stamp stamp, long place, long position, long seenMs) {
    /** Of a server that has not reported. */
    public static final Report NONE = new Report(Stamp.NONE, 0, 0, 0);
}
