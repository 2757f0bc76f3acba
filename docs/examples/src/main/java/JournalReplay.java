import io.fencegate.codecs.journal.FenceRaisedDecoder;
import io.fencegate.codecs.journal.MessageHeaderDecoder;
import io.fencegate.codecs.journal.WriteAcceptedDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.openhft.chronicle.queue.ChronicleQueue;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads a journal with a stock read-only Chronicle tailer. Each segment is one queue of SBE records. */
public class JournalReplay {
    record Write(String resource, long token, long sequence, byte[] payload) {}

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FenceRaisedDecoder raised = new FenceRaisedDecoder();
    private final WriteAcceptedDecoder accepted = new WriteAcceptedDecoder();
    private final Map<Integer, String> names = new HashMap<>();
    private final Consumer<Write> handler;

    JournalReplay(Consumer<Write> handler) {
        this.handler = handler;
    }

    /** Takes the journal directory, such as ~/.local/state/fencegate/journal. */
    public static void main(String... args) throws IOException {
        new JournalReplay(JournalReplay::print).replay(Path.of(args[0]));
    }

    private static void print(Write write) {
        System.out.printf(
                "%s token=%d sequence=%d length=%d%n",
                write.resource(), write.token(), write.sequence(), write.payload().length);
    }

    void replay(Path journal) throws IOException {
        try (Stream<Path> paths = Files.walk(journal, 2)) {
            paths.filter(path -> journal.relativize(path).toString().matches("gen-\\d+/seg-\\d+"))
                    .sorted()
                    .forEach(this::replaySegment);
        }
    }

    private void replaySegment(Path segment) {
        try (ChronicleQueue queue = ChronicleQueue.singleBuilder(segment).readOnly(true).build();
                ExcerptTailer tailer = queue.createTailer()) {
            while (true) {
                try (DocumentContext document = tailer.readingDocument()) {
                    if (!document.isPresent()) {
                        return;
                    }
                    decode(new UnsafeBuffer(document.wire().bytes().toByteArray()));
                }
            }
        }
    }

    private void decode(DirectBuffer record) {
        int templateId = header.wrap(record, 0).templateId();
        if (templateId == FenceRaisedDecoder.TEMPLATE_ID) {
            raised.wrapAndApplyHeader(record, 0, header);
            names.put(raised.head().handle(), raised.resource());
        } else if (templateId == WriteAcceptedDecoder.TEMPLATE_ID) {
            accepted.wrapAndApplyHeader(record, 0, header);
            int handle = accepted.head().handle();
            byte[] payload = new byte[accepted.payloadLength()];
            accepted.getPayload(payload, 0, payload.length);
            // Retention may have removed the record that names the handle.
            String resource = names.getOrDefault(handle, "#" + handle);
            handler.accept(new Write(resource, accepted.token(), accepted.sequence(), payload));
        }
    }
}
