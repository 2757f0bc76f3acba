package io.fencegate.codecs;

import io.fencegate.codecs.wire.ChangeLimitsEncoder;
import io.fencegate.codecs.wire.DescribeLimitsEncoder;
import io.fencegate.codecs.wire.LimitsEncoder;
import io.fencegate.codecs.wire.SetGrantDelayEncoder;
import java.util.Map;

/** The messages of the lease table's limits, with fixed values. */
final class LimitMessages {
    private LimitMessages() {}

    static void addTo(final Map<String, MessageWriter> messages) {
        messages.put("ChangeLimits", (buffer, header) -> {
            final ChangeLimitsEncoder change = new ChangeLimitsEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .clientId(0x1102030405060708L)
                    .requestId(0x1202030405060708L)
                    .revision(0x1302030405060708L);
            for (int i = 0; i < ChangeLimitsEncoder.valuesLength(); i++) {
                change.values(i, 1001 + i);
            }
            return change.encodedLength();
        });
        messages.put(
                "DescribeLimits",
                (buffer, header) -> new DescribeLimitsEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clientId(0x1102030405060708L)
                        .requestId(0x1202030405060708L)
                        .encodedLength());
        messages.put(
                "SetGrantDelay",
                (buffer, header) -> new SetGrantDelayEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clientId(0x1102030405060708L)
                        .requestId(0x1202030405060708L)
                        .remainingMs(0x1302030405060708L)
                        .encodedLength());
        messages.put("Limits", (buffer, header) -> {
            final LimitsEncoder limits = new LimitsEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .requestId(0x1102030405060708L)
                    .clientId(0x1202030405060708L)
                    .revision(0x1302030405060708L);
            for (int i = 0; i < LimitsEncoder.valuesLength(); i++) {
                limits.values(i, 1001 + i);
            }
            return limits.encodedLength();
        });
    }
}
