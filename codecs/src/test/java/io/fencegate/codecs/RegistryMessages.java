package io.fencegate.codecs;

import io.fencegate.codecs.wire.ChangeJournalsEncoder;
import io.fencegate.codecs.wire.DescribeJournalsEncoder;
import io.fencegate.codecs.wire.JournalsEncoder;
import java.util.Map;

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
    }
}
