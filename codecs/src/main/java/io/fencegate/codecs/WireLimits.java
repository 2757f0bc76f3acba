package io.fencegate.codecs;

import io.fencegate.codecs.wire.AppendEncoder;
import io.fencegate.codecs.wire.FetchedEncoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.PayloadEncodingDecoder;
import io.fencegate.codecs.wire.ResourcesEncoder;
import io.fencegate.codecs.wire.WriteEncoder;

/** The limits of wire messages. The relations between them are checked when the class is loaded. */
public final class WireLimits {
    /** Version of the wire schema of this build. */
    public static final int PROTOCOL_VERSION = WriteEncoder.SCHEMA_VERSION;

    /** The newest version in the header of a sequencer command. */
    public static final int COMMAND_VERSION = 6;

    /** Shortest name of a resource, in bytes. */
    public static final int NAME_LENGTH_MIN = 1;

    /** Longest name of a resource, in bytes. */
    public static final int NAME_LENGTH_MAX = 128;

    /** Length of the header of every message, in bytes. */
    public static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    /** Length of a write without its payload, in bytes: header, block, length of the payload. */
    public static final int WRITE_FIXED_LENGTH =
            HEADER_LENGTH + WriteEncoder.BLOCK_LENGTH + PayloadEncodingDecoder.varDataEncodingOffset();

    /** Longest payload that any gateway accepts, in bytes. */
    public static final int PAYLOAD_LENGTH_MAX = 64 * 1024;

    /** Longest message, in bytes: the longest payload and room for the longest fixed part. */
    public static final int MESSAGE_LENGTH_MAX = PAYLOAD_LENGTH_MAX + 256;

    /** Most records of a batch. */
    public static final int BATCH_COUNT_MAX = 1000;

    /** Most payload bytes of a batch. */
    public static final int BATCH_LENGTH_MAX = 1024 * 1024;

    /** Most writes of a {@code WriteRun}. */
    public static final int WRITE_RUN_COUNT_MAX = 64;

    /** In place of an offset: not known, or in an {@code Append}, no condition. */
    public static final long NO_OFFSET = -1;

    /** Length of an {@code Append} without its records, in bytes. */
    public static final int APPEND_FIXED_LENGTH =
            HEADER_LENGTH + AppendEncoder.BLOCK_LENGTH + PayloadEncodingDecoder.varDataEncodingOffset();

    /** Length of a {@code Fetched} without its records, in bytes. */
    public static final int FETCHED_FIXED_LENGTH =
            HEADER_LENGTH + FetchedEncoder.BLOCK_LENGTH + PayloadEncodingDecoder.varDataEncodingOffset();

    /** Length of a {@code Resources} without its entries, in bytes. */
    public static final int RESOURCES_FIXED_LENGTH =
            HEADER_LENGTH + ResourcesEncoder.BLOCK_LENGTH + PayloadEncodingDecoder.varDataEncodingOffset();

    /** Longest message to or from the sequencer, in bytes: one fragment of Aeron Cluster at an MTU of 1408. */
    public static final int SEQUENCER_MESSAGE_LENGTH_MAX = 1344;

    /** Longest response that this release's sequencer sends: one fragment at the MTU of a node that seals, 1376. */
    public static final int SEQUENCER_RESPONSE_LENGTH_MAX = 1312;

    /** Length of a cache line, in bytes. */
    public static final int CACHE_LINE_LENGTH = 64;

    static {
        check(WRITE_FIXED_LENGTH <= CACHE_LINE_LENGTH, "a write's fixed part fits one cache line");
        check(NAME_LENGTH_MAX < PAYLOAD_LENGTH_MAX, "a name is shorter than a message");
        check(HEADER_LENGTH + 128 + 2 * NAME_LENGTH_MAX <= SEQUENCER_MESSAGE_LENGTH_MAX, "a command is one fragment");
        check(WRITE_FIXED_LENGTH + PAYLOAD_LENGTH_MAX <= MESSAGE_LENGTH_MAX, "the longest write is a message");
    }

    private WireLimits() {}

    private static void check(final boolean condition, final String relation) {
        if (!condition) {
            throw new ExceptionInInitializerError("limits contradict each other: " + relation);
        }
    }
}
