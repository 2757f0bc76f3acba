package io.fencegate.client.fetch;

import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import io.fencegate.client.log.FeedRecord;
import io.fencegate.client.session.reader.FeedPosition;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.packed.FeedRecords;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** A page of a feed as it has arrived. The consumer's thread decodes it, so that the client's thread can fetch on. */
public final class ReceivedPage {
    private final FeedRecords entry = new FeedRecords();
    private final PayloadCrc crc = new PayloadCrc();
    private final List<FeedResponse> responses;
    private final FeedPosition after;
    private final boolean isCaughtUp;
    private String name;
    private String principal;

    ReceivedPage(final List<FeedResponse> responses, final FeedPosition after, final boolean isCaughtUp) {
        this.responses = responses;
        this.after = after;
        this.isCaughtUp = isCaughtUp;
    }

    /** Throws {@link RefusedException} if a record is damaged. */
    public FeedPage decode() {
        final List<FeedRecord> records =
                new ArrayList<>(responses.stream().mapToInt(FeedResponse::count).sum());
        for (final FeedResponse response : responses) {
            entry.wrap(response.entries(), 0, response.entries().capacity());
            while (entry.next()) {
                readWriter(response.entries());
                if (!entry.hasFlag(FeedRecords.WRITER_ONLY)) {
                    records.add(readRecord(response.entries()));
                }
            }
        }
        return new FeedPage(records, FeedBookmark.of(after), isCaughtUp);
    }

    private void readWriter(final DirectBuffer buffer) {
        if (entry.payloadLength() < 0 || entry.nameLength() == 0 && name == null) {
            throw damaged("lengths");
        }
        if (entry.nameLength() > 0) {
            name = buffer.getStringWithoutLengthUtf8(entry.nameOffset(), entry.nameLength());
            principal = entry.principalLength() == 0
                    ? ""
                    : buffer.getStringWithoutLengthUtf8(
                            entry.nameOffset() + entry.nameLength(), entry.principalLength());
        }
    }

    private FeedRecord readRecord(final DirectBuffer buffer) {
        final int at = entry.nameOffset() + entry.nameLength() + entry.principalLength();
        final byte[] payload = new byte[entry.payloadLength()];
        buffer.getBytes(at, payload);
        final boolean isDeletion = PayloadCrc.isDeletion(entry.payloadCrc(), payload.length);
        if (!isDeletion && crc.compute(buffer, at, payload.length) != entry.payloadCrc()) {
            throw damaged("payloadCrc");
        }
        final FeedRecord.Kind kind =
                entry.hasFlag(RecordFlags.CHUNK) ? FeedRecord.Kind.SNAPSHOT : FeedRecord.Kind.WRITE;
        return new FeedRecord(
                isDeletion ? FeedRecord.Kind.DELETION : kind,
                name,
                entry.offset(),
                entry.token(),
                entry.timestampNs(),
                principal,
                !entry.hasFlag(FeedRecords.SENDER_UNKNOWN),
                entry.position(),
                !entry.hasFlag(FeedRecords.BATCH_CONTINUES),
                payload);
    }

    private RefusedException damaged(final String check) {
        return new RefusedException(
                Verdict.CORRUPT_PAYLOAD,
                "",
                0,
                "during=feed position=" + entry.position() + " detectedBy=client check=" + check);
    }
}
