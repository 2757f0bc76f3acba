package io.fencegate.app.request;

import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.client.Receipt;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.ExpandableArrayBuffer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats the receipts of {@code write}, and holds them until {@link #flush()}, so that a slow reader of the output
 * never blocks the command while writes are under way.
 *
 * <p>One thread.
 */
final class ReceiptPrinter implements Consumer<Receipt> {
    private final ExpandableArrayBuffer lines = new ExpandableArrayBuffer();
    private final Map<Verdict, byte[]> beforeSequence = new EnumMap<>(Verdict.class);
    private final byte[] beforeGeneration;
    private final byte[] beforePosition;
    private final byte[] beforeOffset;
    private final byte[] lineEnd;
    private final PrintStream out;
    private int length;
    private long count;

    ReceiptPrinter(final PrintStream out, final Grant grant, final boolean isJson) {
        this.out = out;
        for (final Verdict verdict : List.of(Verdict.ACCEPTED, Verdict.DUPLICATE)) {
            beforeSequence.put(verdict, bytes(head(verdict, grant, isJson) + field("sequence", isJson)));
        }
        beforeGeneration = bytes(field("generation", isJson));
        beforePosition = bytes(field("position", isJson));
        beforeOffset = bytes(field("offset", isJson));
        lineEnd = bytes(isJson ? "}\n" : "\n");
    }

    @Override
    public void accept(final Receipt receipt) {
        put(beforeSequence.get(receipt.verdict()), receipt.sequence());
        put(beforeGeneration, receipt.generation());
        put(beforePosition, receipt.position());
        if (receipt.offset() >= 0) {
            put(beforeOffset, receipt.offset());
        }
        put(lineEnd);
        count++;
    }

    /** Prints the buffered receipts. A closed output is ignored, so that writing continues. */
    void flush() {
        out.write(lines.byteArray(), 0, length);
        out.flush();
        length = 0;
    }

    long count() {
        return count;
    }

    private void put(final byte[] text, final long number) {
        put(text);
        length += lines.putLongAscii(length, number);
    }

    private void put(final byte[] text) {
        lines.putBytes(length, text);
        length += text.length;
    }

    private static String head(final Verdict verdict, final Grant grant, final boolean isJson) {
        if (!isJson) {
            return verdict + " resource=" + NameText.printable(grant.resource()) + " token=" + Formats.token(grant);
        }
        final ObjectNode fields = Json.object().put("verdict", verdict.name()).put("resource", grant.resource());
        final String object = Json.text(Formats.putToken(fields, grant.token()));
        return object.substring(0, object.lastIndexOf('}'));
    }

    private static String field(final String name, final boolean isJson) {
        return isJson ? ",\"" + name + "\":" : " " + name + "=";
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
