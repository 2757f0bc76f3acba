package io.fencegate.codecs;

import io.fencegate.codecs.wire.UseWriteRunsEncoder;
import io.fencegate.codecs.wire.WriteRunAcceptedEncoder;
import io.fencegate.codecs.wire.WriteRunEncoder;
import java.util.Map;

/** The messages for runs of writes, with fixed values. */
final class WriteRunMessages {
    private WriteRunMessages() {}

    static void addTo(final Map<String, MessageWriter> messages) {
        messages.put(
                "UseWriteRuns",
                (buffer, header) -> new UseWriteRunsEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .encodedLength());
        messages.put(
                "WriteRun",
                (buffer, header) -> new WriteRunEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .token(1)
                        .sequence(2)
                        .handle(3)
                        .putRecords(new byte[] {4, 5}, 0, 2)
                        .encodedLength());
        messages.put(
                "WriteRunAccepted",
                (buffer, header) -> new WriteRunAcceptedEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .token(1)
                        .sequence(2)
                        .generation(3)
                        .position(4)
                        .handle(5)
                        .count(6)
                        .encodedLength());
    }
}
