package io.fencegate.codecs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The history of a made-up schema, and that the real ones still describe the released messages. */
class SchemaHistoryTest {
    private final SchemaHistory history = new SchemaHistory(
            1,
            4,
            new SchemaHistory.Change(7, 2, 16),
            new SchemaHistory.Change(8, 3, SchemaHistory.ABSENT),
            new SchemaHistory.Change(7, 4, 24));

    @Test
    void aMessageHasTheBlockLengthOfItsVersion() {
        assertEquals(List.of(16, 24, 24, 32), lengths(7));
        assertEquals(List.of(-1, -1, 32, 32), lengths(8));
        assertEquals(List.of(32, 32, 32, 32), lengths(9));
        assertEquals(
                List.of(1, 2, 3, 4),
                IntStream.range(0, 9).filter(history::reads).boxed().toList());
        assertEquals(List.of(2, 4), List.of(history.negotiate(2), history.negotiate(9)));
    }

    @ParameterizedTest
    @CsvSource({"7, 4", "8, 3", "9, 1"})
    void aMessageIsSentAsTheOldestVersionWithItsLayout(final int templateId, final int version) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[WireLimits.HEADER_LENGTH]);
        new MessageHeaderEncoder().wrap(message, 0).templateId(templateId).version(4);
        history.stamp(message);

        assertEquals(version, new MessageHeaderDecoder().wrap(message, 0).version());
    }

    @Test
    void everyReleasedMessageKeepsItsLayoutAndNoCommandJoinsAReleasedVersion() throws Exception {
        final Map<String, SchemaHistory> schemas = Map.of(
                "wire", SchemaHistory.WIRE, "snapshot", SchemaHistory.SNAPSHOT, "journal", SchemaHistory.JOURNAL);
        final Set<Integer> released = new HashSet<>();
        for (final String line : Files.readAllLines(Path.of("src/test/resources/released-layouts.txt"))) {
            // Schema, version, message, template id, block length.
            final String[] row = line.split(" ");
            final int version = Integer.parseInt(row[1]);
            final int templateId = Integer.parseInt(row[3]);
            final Class<?> codec = Class.forName("io.fencegate.codecs." + row[0] + "." + row[2] + "Decoder");
            final boolean isCommand = "wire".equals(row[0]) && isCommand(templateId);
            final SchemaHistory schema = isCommand ? SchemaHistory.COMMANDS : schemas.get(row[0]);
            assertTrue(schema.reads(version), line);
            assertEquals(templateId, codec.getField("TEMPLATE_ID").getInt(null), line);
            assertEquals(
                    Integer.parseInt(row[4]),
                    schema.blockLength(
                            templateId, version, codec.getField("BLOCK_LENGTH").getInt(null)),
                    line);
            if (isCommand && version == 1) {
                released.add(templateId);
            }
        }
        Pattern.compile("<sbe:message name=\"\\w+\" id=\"(\\d+)")
                .matcher(Files.readString(Path.of("src/main/sbe/fencegate-wire.xml")))
                .results()
                .map(message -> Integer.parseInt(message.group(1)))
                .filter(id -> isCommand(id) && !released.contains(id))
                .forEach(id ->
                        assertEquals(SchemaHistory.ABSENT, SchemaHistory.COMMANDS.blockLength(id, 1, 0), "id=" + id));
    }

    private static boolean isCommand(final int templateId) {
        return templateId >= 40 && templateId <= 59 || templateId >= 120 && templateId <= 139;
    }

    private List<Integer> lengths(final int templateId) {
        return IntStream.rangeClosed(1, 4)
                .mapToObj(version -> history.blockLength(templateId, version, 32))
                .toList();
    }
}
