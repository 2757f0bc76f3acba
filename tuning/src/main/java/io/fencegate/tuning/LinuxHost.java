package io.fencegate.tuning;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The machine and the JVM that this code runs on. Thread-safe. */
public final class LinuxHost implements HostInfo {
    private static final int TEXT_LENGTH_MAX = 64 * 1024;
    private static final long COMMAND_TIMEOUT_SECONDS = 3;

    @Override
    public int processors() {
        return Runtime.getRuntime().availableProcessors();
    }

    @Override
    public Optional<String> text(final String path) {
        // A file in /proc/sys reports no length, and returns its value only to the first read.
        try (InputStream in = Files.newInputStream(Path.of(path))) {
            return Optional.of(new String(in.readNBytes(TEXT_LENGTH_MAX), StandardCharsets.UTF_8).strip());
        } catch (final IOException ignored) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Volume> volume(final Path path) {
        Path existing = path.toAbsolutePath().normalize();
        while (existing != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (existing == null) {
            return Optional.empty();
        }
        try {
            final FileStore store = Files.getFileStore(existing);
            return Optional.of(new Volume(store.type(), store.getTotalSpace(), store.getUsableSpace()));
        } catch (final IOException ignored) {
            return Optional.empty();
        }
    }

    @Override
    public int jdkFeature() {
        return Runtime.version().feature();
    }

    @Override
    public boolean isAccessible(final String packageName, final boolean isReflective) {
        final Module base = Object.class.getModule();
        final Module ours = LinuxHost.class.getModule();
        if (!base.getPackages().contains(packageName)) {
            return false;
        }
        return isReflective ? base.isOpen(packageName, ours) : base.isExported(packageName, ours);
    }

    @Override
    public Optional<String> property(final String name) {
        return Optional.ofNullable(System.getProperty(name));
    }

    @Override
    public Optional<String> output(final String... command) {
        try {
            final Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (InputStream in = process.getInputStream()) {
                // A report is far shorter than a pipe's buffer.
                return process.waitFor(COMMAND_TIMEOUT_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0
                        ? Optional.of(new String(in.readNBytes(TEXT_LENGTH_MAX), StandardCharsets.UTF_8))
                        : Optional.empty();
            } finally {
                process.destroyForcibly();
            }
        } catch (final IOException missing) {
            return Optional.empty();
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
