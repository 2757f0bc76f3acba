package io.fencegate.codecs;

import io.fencegate.codecs.wire.DescribeLastEndEncoder;
import io.fencegate.codecs.wire.LastEndEncoder;
import io.fencegate.codecs.wire.ReleaseLaterEncoder;
import io.fencegate.codecs.wire.ReleaseSettledEncoder;
import java.util.Map;

/** The messages for minimum hold times, with fixed values. */
final class MinimumHoldMessages {
    private MinimumHoldMessages() {}

    static void addTo(final Map<String, MessageWriter> messages) {
        messages.put(
                "ReleaseLater",
                (buffer, header) -> new ReleaseLaterEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clientId(1)
                        .requestId(2)
                        .token(3)
                        .delayMs(4)
                        .resource("job")
                        .encodedLength());
        messages.put(
                "ReleaseSettled",
                (buffer, header) -> new ReleaseSettledEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clientId(1)
                        .requestId(2)
                        .token(3)
                        .mark(4)
                        .resource("job")
                        .encodedLength());
        messages.put(
                "DescribeLastEnd",
                (buffer, header) -> new DescribeLastEndEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clientId(1)
                        .requestId(2)
                        .resource("job")
                        .encodedLength());
        messages.put(
                "LastEnd",
                (buffer, header) -> new LastEndEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .requestId(1)
                        .clientId(2)
                        .agoMs(3)
                        .exact((short) 1)
                        .encodedLength());
    }
}
