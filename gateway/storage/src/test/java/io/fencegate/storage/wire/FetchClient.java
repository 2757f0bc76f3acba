package io.fencegate.storage.wire;

import io.aeron.FragmentAssembler;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.FetchedRecords;
import io.fencegate.codecs.packed.ResourceEntries;
import io.fencegate.codecs.wire.FetchEncoder;
import io.fencegate.codecs.wire.FetchedDecoder;
import io.fencegate.codecs.wire.ListResourcesEncoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ResourcesDecoder;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;

/** Sends fetches and lists by hand, and returns their responses as text. */
final class FetchClient implements AutoCloseable {
    private static final long DEADLINE_NS = 30_000_000_000L;

    /** A response: its verdict, bounds and payloads as text, and what a cursor needs. */
    record Response(long correlationId, String text, long incarnation, long generationLast, long positionLast) {}

    final WireClient wire;
    private final Deque<Response> responses = new ArrayDeque<>();
    private final FragmentAssembler assembler =
            new FragmentAssembler((buffer, offset, length, header) -> responses.add(decode(buffer, offset, length)));
    private long correlationId;

    /** What a list takes the gateway for. */
    Partition partition = Partition.WHOLE;

    /** The fence of the last entry that a list has returned. */
    long fenceListed;

    FetchClient(final WireClient wire) {
        this.wire = wire;
    }

    /** Sends a linearizable fetch that does not wait, unless {@code change} says otherwise. Returns its ID. */
    long send(final String name, final long offset, final Consumer<FetchEncoder> change) {
        final FetchEncoder fetch = new FetchEncoder()
                .wrapAndApplyHeader(wire.message(), 0, new MessageHeaderEncoder())
                .correlationId(++correlationId)
                .recordOffset(offset)
                .incarnation(0)
                .generationLast(0)
                .positionLast(0)
                .lengthMax(Integer.MAX_VALUE)
                .countMax(Integer.MAX_VALUE)
                .waitMs(0)
                .flags((short) FetchModes.LINEARIZABLE);
        change.accept(fetch);
        wire.send(WireLimits.HEADER_LENGTH + fetch.resource(name).encodedLength());
        return correlationId;
    }

    Response fetch(final String name, final long offset, final Consumer<FetchEncoder> change) {
        send(name, offset, change);
        return next();
    }

    String fetch(final String name, final long offset) {
        return fetch(name, offset, fetch -> {}).text();
    }

    String list(final String prefix, final String after, final int countMax) {
        sendList(prefix, after, countMax);
        return next().text();
    }

    void sendList(final String prefix, final String after, final int countMax) {
        wire.send(WireLimits.HEADER_LENGTH
                + new ListResourcesEncoder()
                        .wrapAndApplyHeader(wire.message(), 0, new MessageHeaderEncoder())
                        .correlationId(++correlationId)
                        .countMax(countMax)
                        .partitionIndex(partition.index())
                        .partitionCount(partition.count())
                        .prefix(prefix)
                        .after(after)
                        .encodedLength());
    }

    /** Returns the number of responses that have arrived, and have not been taken. */
    int received() {
        wire.answers.poll(assembler, Integer.MAX_VALUE);
        return responses.size();
    }

    Response next() {
        final IdleStrategy idle = WireFixture.idle();
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        while (responses.isEmpty()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("no response");
            }
            idle.idle(wire.answers.poll(assembler, 10));
        }
        return responses.remove();
    }

    private Response decode(final DirectBuffer buffer, final int offset, final int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (header.templateId() == ResourcesDecoder.TEMPLATE_ID) {
            return decodeResources(buffer, offset, length);
        }
        if (header.templateId() != FetchedDecoder.TEMPLATE_ID) {
            return new Response(0, Reply.decode(buffer, offset).brief(), 0, 0, 0);
        }
        final FetchedDecoder fetched = new FetchedDecoder().wrapAndApplyHeader(buffer, offset, header);
        final FetchedRecords records = new FetchedRecords();
        final int fixed = WireLimits.FETCHED_FIXED_LENGTH;
        if (records.wrap(buffer, offset + fixed, length - fixed) != fetched.count()
                || fetched.recordsLength() != length - fixed) {
            throw new AssertionError("malformed records");
        }
        final List<String> payloads = new ArrayList<>();
        long generation = 0;
        long position = 0;
        while (records.next()) {
            payloads.add(buffer.getStringWithoutLengthUtf8(records.payloadOffset(), records.payloadLength()));
            generation = records.generation();
            position = records.position();
        }
        final String text = Verdict.ofCode(fetched.verdict()) + " " + fetched.offsetFirst() + ".."
                + fetched.offsetNext() + (payloads.isEmpty() ? "" : " at " + fetched.recordOffset() + " " + payloads);
        return new Response(fetched.correlationId(), text, fetched.incarnation(), generation, position);
    }

    private Response decodeResources(final DirectBuffer buffer, final int offset, final int length) {
        final ResourcesDecoder page =
                new ResourcesDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        final ResourceEntries entries = new ResourceEntries();
        entries.wrap(buffer, offset + WireLimits.RESOURCES_FIXED_LENGTH, length - WireLimits.RESOURCES_FIXED_LENGTH);
        final List<String> lines = new ArrayList<>();
        while (entries.next()) {
            lines.add(buffer.getStringWithoutLengthUtf8(entries.nameOffset(), entries.nameLength()) + " "
                    + entries.offsetFirst() + ".." + entries.offsetNext() + " " + entries.bytes() + "B");
            fenceListed = entries.fenceToken();
        }
        final String text = Verdict.ofCode(page.verdict()) + " " + lines + (page.hasMore() == 0 ? "" : " more");
        return new Response(page.correlationId(), text, 0, 0, 0);
    }

    @Override
    public void close() {
        wire.close();
    }
}
