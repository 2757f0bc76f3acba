package io.fencegate.codecs;

import io.fencegate.codecs.wire.ChangeJournalsEncoder;
import io.fencegate.codecs.wire.CheckInEncoder;
import io.fencegate.codecs.wire.DescribeJournalsEncoder;
import io.fencegate.codecs.wire.JournalsEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.StandingEncoder;
import java.util.Map;
import org.agrona.MutableDirectBuffer;

/** The messages of the registry of journals, with fixed values. */
final class RegistryMessages {
    private RegistryMessages() {}

    static void addTo(final Map<String, MessageWriter> messages) {
        messages.put(
                "ChangeJournals",
                (buffer, header) -> new ChangeJournalsEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clientId(1)
                        .requestId(2)
                        .journalId(3)
                        .floor(4)
                        .members(5)
                        .partitionIndex(6)
                        .partitionCount(7)
                        .action((short) 3)
                        .location("gw")
                        .encodedLength());
        messages.put(
                "DescribeJournals",
                (buffer, header) -> new DescribeJournalsEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clientId(1)
                        .requestId(2)
                        .from(3)
                        .encodedLength());
        messages.put("Journals", (buffer, header) -> {
            final JournalsEncoder journals = new JournalsEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .requestId(1)
                    .clientId(2)
                    .revision(3)
                    .outcome((short) 10)
                    .complete((short) 1)
                    .more((short) 0);
            journals.journalCount(1)
                    .next()
                    .journalId(3)
                    .floor(4)
                    .members(5)
                    .partitionIndex(6)
                    .partitionCount(7)
                    .location("gw");
            return journals.encodedLength();
        });
        messages.put("CheckIn", RegistryMessages::checkIn);
        messages.put("Standing", RegistryMessages::standing);
    }

    private static int checkIn(final MutableDirectBuffer buffer, final MessageHeaderEncoder header) {
        return new CheckInEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .clientId(1)
                .requestId(2)
                .mac(3)
                .journalId(4)
                .floor(5)
                .members(6)
                .expectedCount(7)
                .expectedNonce(8)
                .nextCount(9)
                .nextNonce(10)
                .place(11)
                .position(12)
                .tokenHighest(13)
                .tokenRaise(14)
                .partitionIndex(15)
                .partitionCount(16)
                .kind((short) 3)
                .member((short) 2)
                .stopping((short) 1)
                .location("gw")
                .encodedLength();
    }

    private static int standing(final MutableDirectBuffer buffer, final MessageHeaderEncoder header) {
        final StandingEncoder standing = new StandingEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .requestId(1)
                .clientId(2)
                .token(3)
                .nowMs(4)
                .journalId(5)
                .floor(6)
                .members(7)
                .tokenHighest(8)
                .partitionIndex(9)
                .partitionCount(10)
                .outcome((short) 13)
                .forgotten((short) 1)
                .location("gw");
        for (int i = 0; i < StandingEncoder.countsLength(); i++) {
            standing.counts(i, 20 + i)
                    .nonces(i, 25 + i)
                    .places(i, 30 + i)
                    .positions(i, 35 + i)
                    .seenMs(i, 40 + i);
        }
        return standing.encodedLength();
    }
}
