package io.fencegate.client.connection.address;

import io.fencegate.client.error.NotReachableException;
import io.fencegate.codecs.text.TextFiles;
import io.fencegate.codecs.text.UnusableFileException;
import java.io.IOException;
import java.io.StringReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Properties;

/** The addresses that a local {@code fencegate up} publishes in its state directory. */
public record LocalEndpoints(String aeronDirectory, String sequencer, String gateway) {
    private static final String AERON_DIRECTORY = "client.aeron.directory";
    private static final String SEQUENCER = "client.sequencer.endpoints";
    private static final String GATEWAY = "client.gateway.channel";
    private static final int LENGTH_MAX = 1 << 20;

    /** Returns the state directory that is used when none is given. */
    public static Path defaultDirectory(final Map<String, String> environment) {
        final Path state = Path.of(environment.getOrDefault("XDG_STATE_HOME", ""));
        return state.isAbsolute()
                ? state.resolve("fencegate")
                : Path.of(System.getProperty("user.home"), ".local", "state", "fencegate");
    }

    public static Path file(final Path directory) {
        return directory.resolve("endpoints.properties");
    }

    /** Reads the endpoints file, or throws {@link NotReachableException}. */
    public static LocalEndpoints read(final Path directory) {
        final Properties values = new Properties();
        try {
            // Opening a pipe would block past any timeout.
            if (Files.readAttributes(file(directory), BasicFileAttributes.class).isOther()) {
                throw new NotReachableException(
                        "The endpoints file is a pipe or a device, not a file: file=" + file(directory), null);
            }
            values.load(new StringReader(TextFiles.read(file(directory), LENGTH_MAX)));
        } catch (final UnusableFileException unusable) {
            throw new NotReachableException("The endpoints file " + unusable.getMessage(), null);
        } catch (final NoSuchFileException missing) {
            throw new NotReachableException(
                    "No Fencegate is running in " + directory
                            + ". Start one with `fencegate up`, or give a connection string, in code or in FENCEGATE_URL.",
                    null);
        } catch (final IOException | IllegalArgumentException unreadable) {
            throw new NotReachableException("Cannot read " + file(directory) + ": " + unreadable, unreadable);
        }
        if (!values.containsKey(SEQUENCER) && !values.containsKey(GATEWAY)) {
            throw new NotReachableException(
                    file(directory) + " names no sequencer. Give its hosts in the connection string.", null);
        }
        return new LocalEndpoints(
                values.getProperty(AERON_DIRECTORY), values.getProperty(SEQUENCER), values.getProperty(GATEWAY));
    }

    public void write(final Path directory) throws IOException {
        final Properties values = new Properties();
        values.putAll(Map.of(AERON_DIRECTORY, aeronDirectory, GATEWAY, gateway));
        if (sequencer != null) {
            values.put(SEQUENCER, sequencer);
        }
        try (Writer writer = Files.newBufferedWriter(file(directory))) {
            values.store(writer, null);
        }
    }
}
