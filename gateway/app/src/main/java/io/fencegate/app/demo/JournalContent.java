package io.fencegate.app.demo;

import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.recovery.RecordView;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The accepted and refused writes in a demo's journal.
 *
 * @param accepted the payloads of the accepted writes
 * @param refused each refusal as verdict, token and fence token
 */
record JournalContent(List<String> accepted, List<String> refused) {
    private static final int POLL_LIMIT = 256;

    static JournalContent of(final Path journal) {
        final JournalContent content = new JournalContent(new ArrayList<>(), new ArrayList<>());
        try (JournalReader reader = JournalReader.open(journal)) {
            int count;
            do {
                count = reader.poll(content::add, POLL_LIMIT);
            } while (count > 0);
        }
        return content;
    }

    private void add(final RecordView record) {
        if (record.kind() == RecordView.Kind.WRITE_ACCEPTED) {
            final byte[] payload = new byte[record.bytes().capacity()];
            record.bytes().getBytes(0, payload);
            accepted.add(new String(payload, StandardCharsets.UTF_8));
        } else if (record.kind() == RecordView.Kind.REQUEST_REFUSED) {
            refused.add(Verdict.ofCode(record.verdictCode()) + " " + record.token() + " " + record.fenceToken());
        }
    }
}
