package io.fencegate.client.fetch;

import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.codecs.packed.PackedList;
import io.fencegate.codecs.packed.ResourceEntries;
import io.fencegate.codecs.wire.FeedFetchedDecoder;
import io.fencegate.codecs.wire.FetchedDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.ReplayEndedDecoder;
import io.fencegate.codecs.wire.RequestRefusedDecoder;
import io.fencegate.codecs.wire.ResourcesDecoder;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** Decodes the responses on a fetch connection. It reports what it cannot read, and never throws. */
final class FetchAdapter implements FragmentHandler {
    /** Receives the responses on the client's thread, inside a poll. */
    interface Listener {
        void onFetched(FetchedMessage message);

        void onFeed(FeedResponse response);

        void onResources(long correlationId, Verdict verdict, List<ResourceInfo> page, boolean hasMore);

        /** The gateway refuses the connection, its login, or a request that it cannot decode. */
        void onRefused(Verdict verdict);

        /** A replay is complete or refused. A gateway also refuses a connection for fetches with this message. */
        void onEnded(Verdict verdict, long positionFirst);

        /** Receives any other message, and returns false if it is unexpected or malformed. */
        boolean onStreamed(MessageHeaderDecoder header, DirectBuffer buffer, int body, int bodyLength);

        void onUnreadable(String details);
    }

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FetchedMessage fetched = new FetchedMessage();
    private final ResourcesDecoder resources = new ResourcesDecoder();
    private final ResourceEntries entries = new ResourceEntries();
    private final RequestRefusedDecoder refused = new RequestRefusedDecoder();
    private final ReplayEndedDecoder ended = new ReplayEndedDecoder();
    private final Listener listener;

    FetchAdapter(final Listener listener) {
        this.listener = listener;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header ignored) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            listener.onUnreadable("length=" + length);
            return;
        }
        header.wrap(buffer, offset);
        final int bodyLength = length - MessageHeaderDecoder.ENCODED_LENGTH;
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || header.blockLength() > bodyLength
                || !dispatch(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, bodyLength)) {
            listener.onUnreadable(
                    "schemaId=" + header.schemaId() + " templateId=" + header.templateId() + " length=" + length);
        }
    }

    private boolean dispatch(final DirectBuffer buffer, final int body, final int bodyLength) {
        final int block = header.blockLength();
        return switch (header.templateId()) {
            case FetchedDecoder.TEMPLATE_ID -> onFetched(buffer, body, bodyLength);
            case FeedFetchedDecoder.TEMPLATE_ID -> onFeed(FeedResponse.decode(buffer, body, bodyLength, block));
            case ResourcesDecoder.TEMPLATE_ID -> onResources(buffer, body, bodyLength);
            case RequestRefusedDecoder.TEMPLATE_ID ->
                block >= RequestRefusedDecoder.BLOCK_LENGTH
                        && onRefused(refused.wrap(buffer, body, block, header.version())
                                .verdict());
            case ReplayEndedDecoder.TEMPLATE_ID ->
                block >= ReplayEndedDecoder.BLOCK_LENGTH && onEnded(ended.wrap(buffer, body, block, header.version()));
            default -> listener.onStreamed(header, buffer, body, bodyLength);
        };
    }

    private boolean onFetched(final DirectBuffer buffer, final int body, final int bodyLength) {
        if (!fetched.wrap(buffer, body, bodyLength, header.blockLength())) {
            return false;
        }
        listener.onFetched(fetched);
        return true;
    }

    private boolean onFeed(final FeedResponse response) {
        if (response == null) {
            return false;
        }
        listener.onFeed(response);
        return true;
    }

    private boolean onResources(final DirectBuffer buffer, final int body, final int bodyLength) {
        final int list = header.blockLength() + ResourcesDecoder.entriesHeaderLength();
        if (header.blockLength() < ResourcesDecoder.BLOCK_LENGTH || list > bodyLength) {
            return false;
        }
        resources.wrap(buffer, body, header.blockLength(), header.version());
        final Verdict verdict = Verdict.ofCode(resources.verdict());
        if (verdict == null
                || verdict.isSuccess() && verdict != Verdict.FOUND
                || resources.entriesLength() != bodyLength - list
                || entries.wrap(buffer, body + list, bodyLength - list) == PackedList.MALFORMED) {
            return false;
        }
        final List<ResourceInfo> page = new ArrayList<>();
        while (entries.next()) {
            if (!ResourceName.isValid(buffer, entries.nameOffset(), entries.nameLength())) {
                return false;
            }
            page.add(new ResourceInfo(
                    ResourceName.decode(buffer, entries.nameOffset(), entries.nameLength()),
                    entries.offsetFirst(),
                    entries.offsetNext(),
                    entries.bytes(),
                    entries.fenceToken(),
                    entries.timestampNs(),
                    entries.isKept()));
        }
        listener.onResources(resources.correlationId(), verdict, page, resources.hasMore() != 0);
        return true;
    }

    private boolean onRefused(final int code) {
        final Verdict verdict = Verdict.ofCode(code);
        if (verdict == null || verdict.isSuccess()) {
            return false;
        }
        listener.onRefused(verdict);
        return true;
    }

    private boolean onEnded(final ReplayEndedDecoder message) {
        final Verdict verdict = Verdict.ofCode(message.verdict());
        if (verdict == null || verdict.isSuccess() && verdict != Verdict.FOUND) {
            return false;
        }
        listener.onEnded(verdict, message.positionFirst());
        return true;
    }
}
