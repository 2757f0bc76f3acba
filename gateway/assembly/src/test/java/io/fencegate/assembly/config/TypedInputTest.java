package io.fencegate.assembly.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.storage.durability.Durability;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people type is read as they mean it, or refused with the cause. */
class TypedInputTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "90 s, 90",
        "1h30m, 5400",
        "1h 30 MIN, 5400",
        "PT90S, 90",
        "PT1M, 60",
        "2w, 1209600",
        "P2W, 1209600",
        "1.5h, 5400",
        "2 days # or so, 172800"
    })
    void durations(final String text, final long seconds) throws IOException {
        assertEquals(Optional.of(seconds * 1000), read(Settings.JOURNAL_RETAIN_AGE, text));
    }

    @Test
    void capitalMIsMinutesOutsideRetention() throws IOException {
        assertEquals(60_000L, read(Settings.CLIENT_TIMEOUT, "1M"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1g", "1GB", "1 GiB", "1024Mi", "1073741824B", "'1g'"})
    void sizes(final String text) throws IOException {
        assertEquals(1L << 30, read(Settings.JOURNAL_FREE_FLOOR, text));
    }

    @ParameterizedTest
    @CsvSource({
        "retain.age=6M, ambiguous",
        "retain.age=6 M, ambiguous",
        "retain.age=P1M, ambiguous",
        "retain.age=1m2d, expected a duration",
        "retain.age=1.000d, expected a duration",
        "retain.age=1 month, expected a duration",
        "retain.age=1s, from 60s to 36500d",
        "free.floor=2TB, from 0 to 1t",
        "directory=/srv/j #2, comment",
        "directory=/srv/j ; big, comment",
        "directory=\"/srv/j, closing quote",
        "directory=~bob/j, only ~/",
        "directory=$HOME/j, not expanded"
    })
    void refusals(final String line, final String cause) {
        final String message = assertThrows(
                        ConfigurationException.class, () -> load("journal." + line, StandardCharsets.UTF_8))
                .getMessage();
        assertTrue(message.contains(cause), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"/srv/j#1\"", "'/srv/j#1' #it's big", "/srv/j#1 # big disk", "/srv/j#1\u00a0"})
    void paths(final String text) throws IOException {
        assertEquals(Optional.of(Path.of("/srv/j#1")), read(Settings.JOURNAL_DIRECTORY, text));
    }

    @Test
    void theMeaningOfAPathDoesNotChangeWhenItIsCreated() throws IOException {
        final Path odd = directory.resolve("j # big disk");
        assertEquals(Optional.of(directory.resolve("j")), read(Settings.JOURNAL_DIRECTORY, odd.toString()));
        assertEquals(Optional.of(odd), read(Settings.JOURNAL_DIRECTORY, "'" + odd + "'"));

        Files.createDirectory(odd);
        assertEquals(Optional.of(odd), read(Settings.JOURNAL_DIRECTORY, "'" + odd + "'"));
        final String message = assertThrows(
                        ConfigurationException.class, () -> read(Settings.JOURNAL_DIRECTORY, odd.toString()))
                .getMessage();
        assertTrue(message.contains("a path of exactly that name exists"), message);
    }

    @Test
    void aPublishedPathIsTakenAsItIs() throws IOException {
        final String path = directory.resolve("j #2").toString();
        new LocalEndpoints(path, null, "aeron:ipc").write(directory);
        assertEquals(
                path,
                Source.published(LocalEndpoints.file(directory)).values().get(Settings.CLIENT_AERON_DIRECTORY.name()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void aByteOrderMarkAndAnyLineEnd(final String end) throws IOException {
        final String text = "\ufeff# J\u00fcrgen" + end + "\ufeffjournal.durability=DISK" + end;
        assertEquals(Durability.DISK, load(text, StandardCharsets.UTF_8).get(Settings.JOURNAL_DURABILITY));
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, 1", "x-UTF-16LE-BOM, 1", "ISO-8859-1, 2"})
    void anotherEncodingIsRefusedWithItsLine(final String name, final int line) {
        final String text = "journal.durability=DISK\r\njournal.directory=/srv/J\u00fcrgen\r\n";
        final String message = assertThrows(ConfigurationException.class, () -> load(text, Charset.forName(name)))
                .getMessage();
        assertTrue(message.contains("is not text in UTF-8") && message.contains(" line=" + line + ";"), message);
    }

    private <T> T read(final Setting<T> setting, final String text) throws IOException {
        return load(setting.name() + "=" + text, StandardCharsets.UTF_8).get(setting);
    }

    private Configuration load(final String text, final Charset charset) throws IOException {
        return Configuration.of(
                Settings.own(), List.of(Source.file(Files.writeString(directory.resolve("settings"), text, charset))));
    }
}
