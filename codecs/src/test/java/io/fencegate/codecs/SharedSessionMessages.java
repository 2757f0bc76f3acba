package io.fencegate.codecs;

import io.fencegate.codecs.wire.DetachEncoder;
import io.fencegate.codecs.wire.DetachedEncoder;
import io.fencegate.codecs.wire.RepeatWaitsEncoder;
import java.util.Map;

/** The messages for shared sessions, with fixed values. */
final class SharedSessionMessages {
    private SharedSessionMessages() {}

    static void addTo(final Map<String, MessageWriter> messages) {
        messages.put(
                "Detach",
                (buffer, header) -> new DetachEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clientId(1)
                        .requestId(2)
                        .encodedLength());
        messages.put(
                "Detached",
                (buffer, header) -> new DetachedEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .requestId(1)
                        .clientId(2)
                        .encodedLength());
        messages.put(
                "RepeatWaits",
                (buffer, header) -> new RepeatWaitsEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .requestId(1)
                        .clientId(2)
                        .encodedLength());
    }
}
