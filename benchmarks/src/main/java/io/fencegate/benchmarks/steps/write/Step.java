package io.fencegate.benchmarks.steps.write;

import java.util.List;

/**
 * A step of a write. Immutable.
 *
 * @param thread that runs it, as the report names it
 * @param label its name in reports
 * @param type the class of its JMH benchmark
 * @param method that benchmark
 * @param parameter the name of the JMH parameter to set, or empty
 * @param value of that parameter
 */
public record Step(String thread, String label, Class<?> type, String method, String parameter, String value) {
    /** The steps in one timed batch, which must be short against the scheduler's time slice. */
    static final int BATCH = 128;

    private static final String CLIENT = "client";
    private static final String LINE = "line";

    /** In the order in which a write takes them. */
    static final List<Step> ALL = List.of(
            client("FencedWriter.offer, 64 B", "fencedWriterOffer"),
            client("of which WriterSession.offer (and onAccepted)", "writerSessionOffer"),
            client("of which RequestPublisher.write", "requestPublisherWrite"),
            line("RequestDecoder.onMessage (decode)", "requestAdapterOnMessage"),
            table("1,000", "1000"),
            table("1,000,000", "1000000"),
            table("10,000,000", "10000000"),
            crc("64 B", "64"),
            crc("1 KiB", "1024"),
            crc("8 KiB", "8192"),
            line("JournalAppender.appendAccepted, 64 B", "journalAppendAccepted"),
            line("FenceTable.accepted", "tableAccepted"),
            line("ResponseQueue.reserve, add, release", "answerQueue"),
            line("ResponsePublisher.onResponse (encode, offer)", "answerPublisherOnAnswer"),
            line("whole write, 64 B, 1 resource", "wholeWrite"),
            client("FencedWriter.poll (ResponseDecoder, onAccepted, listener)", "fencedWriterPoll"),
            new Step("both", "round trip in one thread, 64 B", ClientSteps.class, "roundTripInOneThread", "", ""),
            rules("Sealer.verifies (each open)", "sealVerifies", "", ""));

    /** Those that lead through journal or session. */
    private static final List<String> LONG_PATHS = List.of(
            "fencedWriterOffer",
            "writerSessionOffer",
            "journalAppendAccepted",
            "wholeWrite",
            "fencedWriterPoll",
            "roundTripInOneThread");

    private static final int LONG_WARMUP = 5;

    private static Step client(final String label, final String method) {
        return new Step(CLIENT, label, ClientSteps.class, method, "", "");
    }

    private static Step line(final String label, final String method) {
        return new Step(LINE, label, EventLoopSteps.class, method, "", "");
    }

    private static Step rules(final String label, final String method, final String parameter, final String value) {
        return new Step(LINE, label, RulesSteps.class, method, parameter, value);
    }

    private static Step table(final String resources, final String value) {
        return rules(
                "FenceTable.checkWrite, " + resources + " resources, random", "tableCheckWrite", "resources", value);
    }

    private static Step crc(final String length, final String value) {
        return rules("PayloadCrc.compute, " + length, "payloadCrc", "payloadLength", value);
    }

    /** How many times as many iterations it needs to warm up: a long path through the code is compiled later. */
    int warmupFactor() {
        return LONG_PATHS.contains(method) ? LONG_WARMUP : 1;
    }

    /** Returns all steps, in the order in which a write takes them. */
    public static List<Step> all() {
        return ALL;
    }
}
