package io.fencegate.storage.wire;

import io.aeron.driver.MediaDriver;
import io.fencegate.testsupport.Jvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A media driver in a process of its own: Aeron's Java driver, or the program that {@code -Daeronmd=PATH} names, which is
 * told where to live as Aeron's C driver is.
 */
record DriverProcess(Process process, String aeronDirectory) implements AutoCloseable {
    static DriverProcess launch(final Path directory) throws IOException {
        final String other = System.getProperty("aeronmd");
        final List<String> command = new ArrayList<>();
        if (other == null) {
            command.add(Jvm.JAVA);
            command.addAll(
                    List.of("--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED", "-XX:TieredStopAtLevel=1"));
            command.addAll(List.of("-cp", Jvm.CLASS_PATH));
            options(directory).forEach((name, value) -> command.add("-D" + name + "=" + value));
            command.add(MediaDriver.class.getName());
        } else {
            command.add(other);
        }
        final ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        options(directory)
                .forEach((name, value) ->
                        builder.environment().put(name.toUpperCase(Locale.ROOT).replace('.', '_'), value));
        return new DriverProcess(builder.start(), directory.toString());
    }

    /** Aeron's names, which the C driver knows in capitals. */
    private static Map<String, String> options(final Path directory) {
        return Map.of(
                "aeron.dir", directory.toString(),
                "aeron.threading.mode", "SHARED",
                "aeron.term.buffer.sparse.file", "true",
                "aeron.term.buffer.length", "1m",
                "aeron.ipc.term.buffer.length", "1m",
                "aeron.client.liveness.timeout", "60s",
                "aeron.publication.unblock.timeout", "90s");
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (final InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
