package io.fencegate.codecs;

import io.fencegate.codecs.wire.HolderIdentityEncoder;
import io.fencegate.codecs.wire.IdentifyEncoder;
import java.util.Map;

/** The messages that name a holder, with fixed values. */
final class IdentityMessages {
    private IdentityMessages() {}

    static void addTo(final Map<String, MessageWriter> messages) {
        messages.put(
                "Identify",
                (buffer, header) -> new IdentifyEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .requestId(0x1102030405060708L)
                        .clientId(0x1202030405060708L)
                        .label("a:1")
                        .encodedLength());
        messages.put(
                "HolderIdentity",
                (buffer, header) -> new HolderIdentityEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clientId(0x1102030405060708L)
                        .label("a:1")
                        .principal("bo")
                        .encodedLength());
    }
}
