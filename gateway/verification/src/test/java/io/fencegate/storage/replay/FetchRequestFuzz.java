package io.fencegate.storage.replay;

import io.fencegate.client.fetch.FetchedMessage;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.packed.ResourceEntries;
import io.fencegate.codecs.wire.FetchDecoder;
import io.fencegate.codecs.wire.FetchedDecoder;
import io.fencegate.core.access.DataRights;
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalAppender;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.storage.admission.LoginFuzz;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.eventloop.PositionInquiry;
import io.fencegate.verification.fuzz.Listener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A {@code Fetch} or a {@code ListResources}, through its decoder and the index of a small journal. Nothing may throw,
 * the client must be able to read the response, and a list must stay within the session's prefix.
 */
public final class FetchRequestFuzz {
    private static final DataRights ALLOWED = DataRights.within(new NamePrefix("b"));
    private static final int WAIT_MS = WireLimits.HEADER_LENGTH + FetchDecoder.waitMsEncodingOffset();
    private static final ReadContext CONTEXT = open();

    private FetchRequestFuzz() {}

    /** Called by Jazzer with any message. */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final UnsafeBuffer message = new UnsafeBuffer(bytes.clone());
        final RequestHeader request = new RequestHeader().wrap(message, 0, bytes.length);
        final boolean isList = request.templateId() == WireTemplates.LIST_RESOURCES;
        if (!isList && bytes.length >= WAIT_MS + Integer.BYTES) {
            // Waiting needs a connection. A negative time stays, as it is malformed.
            final int waitMs = message.getInt(WAIT_MS, FetchDecoder.BYTE_ORDER);
            message.putInt(WAIT_MS, Math.min(0, waitMs), FetchDecoder.BYTE_ORDER);
        }
        final PendingRead read = isList
                ? ListRequest.decode(request, ALLOWED, CONTEXT)
                : Fetch.decode(request, new FetchDecoder(), null, CONTEXT, 0);
        if (read == null) {
            return;
        }
        // A refusal takes a second attempt, after a barrier.
        final boolean isEncoded =
                read.respond(0) == PendingRead.Outcome.ENCODED || read.respond(0) == PendingRead.Outcome.ENCODED;
        if (!isEncoded || !(isList ? isAllowedPage(read.responseLength) : isFetched(read.responseLength))) {
            throw new AssertionError("isEncoded=" + isEncoded + " responseLength=" + read.responseLength);
        }
        read.release();
    }

    private static boolean isFetched(final int bodyLength) {
        return new FetchedMessage()
                .wrap(CONTEXT.message, WireLimits.HEADER_LENGTH, bodyLength, FetchedDecoder.BLOCK_LENGTH);
    }

    private static boolean isAllowedPage(final int bodyLength) {
        final int start = WireLimits.RESOURCES_FIXED_LENGTH;
        final ResourceEntries entries = new ResourceEntries();
        boolean isAllowed = entries.wrap(CONTEXT.message, start, WireLimits.HEADER_LENGTH + bodyLength - start) >= 0;
        while (entries.next()) {
            isAllowed &= ALLOWED.allows(Right.READ, entries.buffer(), entries.nameOffset(), entries.nameLength());
        }
        return isAllowed;
    }

    /** The journal lasts as long as the process, because Jazzer has no end of a run. */
    private static ReadContext open() {
        final Path directory;
        try {
            directory = Files.createTempDirectory(Path.of("target"), "fetch-fuzz");
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
        final Journal journal = Journal.open(
                new JournalConfig(directory, 1 << 20, 0, 64 << 10), new Listener().as(RecoveryHandler.class));
        fill(journal.appender());
        final ReplaySource source = new ReplaySource(
                journal, directory, 0, ReplayBounds.of(journal, Durability.PROCESS), LangUtil::rethrowUnchecked, 0);
        while (!source.isReadable() || source.index().position() < journal.position()) {
            source.doWork(0, true);
        }
        final ReadContext context =
                new ReadContext(source, new Barrier(new PositionInquiry()), LoginFuzz.counters(), null, 1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            CloseHelper.closeAll(source, journal);
            IoUtil.delete(directory.toFile(), true);
        }));
        return context;
    }

    /** Each resource gets a batch of three records, and is trimmed before the offset that equals its handle. */
    private static void fill(final JournalAppender appender) {
        final List<String> names = List.of("a", "b", "bb", "c");
        for (int handle = 0; handle < names.size(); handle++) {
            final UnsafeBuffer name = new UnsafeBuffer(names.get(handle).getBytes(StandardCharsets.UTF_8));
            final int length = name.capacity();
            final int crc = new PayloadCrc().compute(name, 0, length);
            appender.appendFenceRaised(handle, 1, 1, 0, name, 0, length);
            appender.beginBatch(3, 3 * length, 0);
            for (int sequence = 1; sequence <= 3; sequence++) {
                appender.appendInBatch(handle, 1, sequence, crc, name, 0, length);
            }
            appender.appendTrimmed(handle, 1, handle);
        }
    }
}
