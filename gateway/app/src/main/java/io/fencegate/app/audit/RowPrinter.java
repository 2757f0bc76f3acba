package io.fencegate.app.audit;

import io.fencegate.app.cli.TerminalWidth;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.log.FeedRecord;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.sender.Identity;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Prints records as rows, in batches.
 *
 * <p>Not thread-safe.
 */
final class RowPrinter {
    private static final int ROWS_LENGTH = 1 << 16;
    private static final long NS_PER_SECOND = 1_000_000_000L;
    private static final String GROUP_OF_ZEROS = "000";
    private static final HexFormat HEX = HexFormat.of();

    /** The columns that every row has. */
    private static final Set<Column> COLUMNS = EnumSet.complementOf(EnumSet.of(Column.PAYLOAD, Column.PAYLOAD_BASE64));

    private final StringBuilder rows = new StringBuilder(ROWS_LENGTH);
    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
    private final Terminal terminal;
    private final RowFormat format;
    private final boolean isOnScreen;
    private final boolean hasPayloads;
    private final ScanProgress progress;

    /** Null unless the table is fitted to a terminal. */
    private final FittedTable fitted;

    private long second = Long.MIN_VALUE;
    private String secondText;
    private boolean isEmpty = true;

    RowPrinter(
            final Terminal terminal,
            final RowFormat format,
            final boolean isWide,
            final boolean hasPayloads,
            final ScanProgress progress) {
        this.hasPayloads = hasPayloads;
        this.progress = progress;
        this.terminal = terminal;
        this.format = format;
        isOnScreen = format == RowFormat.TABLE && terminal.screen().outIsTerminal();
        fitted = isOnScreen && !isWide ? new FittedTable(TerminalWidth.of(terminal.environment())) : null;
        rows.append(fitted == null ? format.header() : "");
    }

    /**
     * Adds the row of a verified record.
     *
     * @param resource empty if the record has none
     * @param offset of an accepted write, or -1 if it is unknown
     * @param sender who sent its request
     * @param holder who raised the fence that a refusal or a reopen names
     */
    void add(
            final RecordView record,
            final String resource,
            final long offset,
            final Identity sender,
            final Identity holder) {
        final RecordView.Kind kind = record.kind();
        final boolean hasClient = kind == RecordView.Kind.FENCE_RAISED
                || kind == RecordView.Kind.RESOURCE_REOPENED
                || kind == RecordView.Kind.REQUEST_REFUSED;
        final boolean hasToken = record.token() != 0;
        final String token = number(record.token());
        final String fenceToken = number(record.fenceToken());
        cell(Column.POSITION, Long.toString(record.position()));
        cell(Column.GENERATION, Long.toString(record.generation()));
        cell(Column.TIME, time(record.timestampNs()));
        cell(Column.KIND, record.isDeletion() ? "resourceDeleted" : kindName(kind));
        cell(Column.RESOURCE, format == RowFormat.TABLE ? NameText.printable(resource) : resource);
        cell(Column.TOKEN, token);
        cell(Column.TERM, hasToken ? Long.toString(Token.term(record.token())) : "");
        cell(Column.SERIAL, hasToken ? Long.toString(Token.serial(record.token())) : "");
        cell(Column.SEQUENCE, number(record.sequence()));
        cell(Column.VERDICT, verdict(record));
        cell(Column.CLIENT_ID, hasClient ? HEX.toHexDigits(record.clientId()) : "");
        cell(Column.FENCE_TOKEN, fenceToken);
        cell(Column.LENGTH, length(record));
        cell(Column.OMITTED, number(record.omitted()));
        cell(Column.TOKEN_TEXT, token);
        cell(Column.FENCE_TOKEN_TEXT, fenceToken);
        cell(Column.LABEL, sender.label());
        cell(Column.PRINCIPAL, sender.principal());
        cell(Column.PAYLOAD_CRC, record.refusedLength() < 0 ? "" : HEX.toHexDigits(record.refusedCrc()));
        cell(Column.FENCE_LABEL, holder.label());
        cell(Column.FENCE_PRINCIPAL, holder.principal());
        final boolean isInBatch = record.batchCount() > 1;
        cell(Column.OFFSET, offset(record, offset));
        cell(Column.BATCH_INDEX, isInBatch ? Integer.toString(record.batchIndex()) : "");
        cell(Column.BATCH_COUNT, isInBatch ? Integer.toString(record.batchCount()) : "");
        cell(Column.CHUNK, chunk(record.flags()));
        if (hasPayloads && kind == RecordView.Kind.WRITE_ACCEPTED && !record.isDeletion()) {
            addPayload(record.bytes());
        }
        endRow();
    }

    /** Adds the row of a feed's record, which has fewer values than a stored one. */
    void add(final FeedRecord record) {
        for (final Column column : COLUMNS) {
            cell(column, valueOf(record, column));
        }
        if (hasPayloads && record.kind() != FeedRecord.Kind.DELETION) {
            addPayload(new UnsafeBuffer(record.payload()));
        }
        endRow();
    }

    private String valueOf(final FeedRecord record, final Column column) {
        return switch (column) {
            case POSITION -> Long.toString(record.position());
            case TIME -> time(record.timestampNs());
            case KIND ->
                switch (record.kind()) {
                    case WRITE -> "writeAccepted";
                    case DELETION -> "resourceDeleted";
                    case SNAPSHOT -> "snapshotChunk";
                };
            case RESOURCE -> format == RowFormat.TABLE ? NameText.printable(record.name()) : record.name();
            case TOKEN, TOKEN_TEXT -> Long.toString(record.token());
            case VERDICT -> Verdict.ACCEPTED.name();
            case LENGTH -> Integer.toString(record.payload().length);
            case PRINCIPAL -> record.principal();
            case OFFSET -> record.offset() < 0 ? "" : Long.toString(record.offset());
            default -> "";
        };
    }

    private void addPayload(final DirectBuffer payload) {
        final byte[] bytes = new byte[payload.capacity()];
        if (bytes.length > 0) {
            payload.getBytes(0, bytes);
        }
        try {
            cell(Column.PAYLOAD, utf8.decode(ByteBuffer.wrap(bytes)).toString());
        } catch (final CharacterCodingException binary) {
            cell(Column.PAYLOAD_BASE64, Base64.getEncoder().encodeToString(bytes));
        }
    }

    /** Adds the row of a gap, so that a reader of the rows alone cannot take them for complete. */
    void add(final Gap gap) {
        for (final Column column : COLUMNS) {
            cell(
                    column,
                    switch (column) {
                        case POSITION -> Long.toString(gap.position());
                        case TIME -> gap.timeNs() == Gap.NO_TIME ? "" : time(gap.timeNs());
                        case KIND -> "gap";
                        case VERDICT -> gap.reason().name();
                        case OMITTED -> number(gap.count());
                        default -> "";
                    });
        }
        endRow();
    }

    private void endRow() {
        isEmpty = false;
        if (fitted == null) {
            format.end(rows);
        }
        if (fitted == null ? rows.length() >= ROWS_LENGTH : fitted.endRow()) {
            flush();
        }
    }

    /** Prints a line on standard error, after the rows so far. */
    void printNotice(final String message) {
        progress.erase();
        flush();
        terminal.printNotice(message);
    }

    boolean isEmpty() {
        return isEmpty;
    }

    private static String length(final RecordView record) {
        final int length =
                record.kind() == RecordView.Kind.WRITE_ACCEPTED ? record.bytes().capacity() : record.refusedLength();
        return length < 0 ? "" : Integer.toString(length);
    }

    private static String offset(final RecordView record, final long offsetOfWrite) {
        final long offset = switch (record.kind()) {
            case RESOURCE_TRIMMED -> record.offsetTrimmed();
            case OFFSETS_ASSIGNED -> record.isNumbering() ? -1 : record.offsetNext();
            default -> offsetOfWrite;
        };
        return offset < 0 ? "" : Long.toString(offset);
    }

    private static String chunk(final int flags) {
        final boolean isLast = (flags & RecordView.FLAG_LAST_CHUNK) != 0;
        if ((flags & RecordView.FLAG_FIRST_CHUNK) != 0) {
            return isLast ? "only" : "first";
        }
        if (isLast) {
            return "last";
        }
        return (flags & RecordView.FLAG_CHUNK) != 0 ? "middle" : "";
    }

    private void cell(final Column column, final String text) {
        final String shown = isOnScreen ? CellText.escape(text) : text;
        if (fitted == null) {
            format.cell(rows, column, shown);
        } else {
            fitted.cell(column, shown);
        }
    }

    /** Prints the buffered rows. */
    void flush() {
        if (terminal.screen().outIsTerminal()) {
            progress.erase();
        }
        if (fitted != null) {
            fitted.drainTo(rows);
        }
        terminal.out().print(rows);
        rows.setLength(0);
        // Throws if the output is closed, so that the rest of a long journal is not read for nothing.
        terminal.flush();
    }

    private static String number(final long value) {
        return value == 0 ? "" : Long.toString(value);
    }

    /** Formats like {@link Instant#toString}, but caches the second, which many records share. */
    private String time(final long timestampNs) {
        final long newSecond = Math.floorDiv(timestampNs, NS_PER_SECOND);
        if (newSecond != second) {
            second = newSecond;
            final String text = Instant.ofEpochSecond(newSecond).toString();
            secondText = text.substring(0, text.length() - 1);
        }
        final long fraction = Math.floorMod(timestampNs, NS_PER_SECOND);
        if (fraction == 0) {
            return secondText + "Z";
        }
        final String digits = Long.toString(NS_PER_SECOND + fraction);
        int end = digits.length();
        while (digits.startsWith(GROUP_OF_ZEROS, end - GROUP_OF_ZEROS.length())) {
            end -= GROUP_OF_ZEROS.length();
        }
        return secondText + "." + digits.substring(1, end) + "Z";
    }

    private static String kindName(final RecordView.Kind kind) {
        return switch (kind) {
            case GENERATION_STARTED -> "generationStarted";
            case FENCE_RAISED -> "fenceRaised";
            case FENCE_RECLAIMED -> "fenceReclaimed";
            case WRITE_ACCEPTED -> "writeAccepted";
            case REQUEST_REFUSED -> "requestRefused";
            case RESOURCE_REOPENED -> "resourceReopened";
            case RESOURCE_TRIMMED -> "resourceTrimmed";
            case OFFSETS_ASSIGNED -> "offsetsAssigned";
            case DEFECT -> throw new IllegalStateException("not a verified record: kind=" + kind);
        };
    }

    private static String verdict(final RecordView record) {
        return switch (record.kind()) {
            case WRITE_ACCEPTED -> Verdict.ACCEPTED.name();
            case REQUEST_REFUSED -> AuditReport.verdict(record.verdictCode());
            default -> "";
        };
    }
}
