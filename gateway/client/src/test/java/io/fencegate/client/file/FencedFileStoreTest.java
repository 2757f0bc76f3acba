package io.fencegate.client.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A stale holder changes nothing that a reader sees, wherever it is paused or killed. */
@Timeout(120)
class FencedFileStoreTest {
    @TempDir
    private Path parent;

    private Path directory;
    private FencedFileStore store;

    @BeforeEach
    void createStore() throws IOException {
        directory = Files.createDirectory(parent.resolve("store"));
        store = new FencedFileStore(directory);
    }

    @ParameterizedTest
    @EnumSource
    void aHolderThatIsStoppedAtAnyStepChangesNothingAfterItsSuccessorHasRead(final Step step) throws Exception {
        put("report", 1, "first");
        final Process holder = startHolder(step);
        try (BufferedReader output = holder.inputReader()) {
            assertEquals("waiting", output.readLine());
            signal(holder, "STOP");
            try (FencedFile successor = store.open("report", 3)) {
                final String found = text(successor.read());
                assertEquals(valueAt(step), found);

                signal(holder, "CONT");
                holder.getOutputStream().write('\n');
                holder.getOutputStream().flush();

                assertEquals(found.equals("second") ? "published" : "stale", output.readLine());
                assertEquals(0, holder.waitFor());
                assertEquals(found, text(store.read("report")));
                successor.put(bytes("third"));
            }
        } finally {
            holder.destroyForcibly().waitFor();
        }
        assertEquals("third", text(store.read("report")));
    }

    @ParameterizedTest
    @EnumSource
    void aHolderThatIsKilledAtAnyStepLeavesAWholeVersionAndNoLitterForLong(final Step step) throws Exception {
        put("report", 1, "first");
        final Process holder = startHolder(step);
        try (BufferedReader output = holder.inputReader()) {
            assertEquals("waiting", output.readLine());
        } finally {
            holder.destroyForcibly().waitFor();
        }

        assertEquals(valueAt(step), text(store.read("report")));
        put("report", 3, "third");
        assertEquals(
                List.of("data-0000000000000000003-1", "fence-0000000000000000003-0", "published"),
                names(onlyResource()));
    }

    /** Each holder adds one to what it has read, so a late write that readers saw would break the count. */
    @Test
    void racingHoldersLoseNoUpdateAndReadersNeverGoBack() throws Exception {
        final AtomicLong tokens = new AtomicLong();
        final AtomicLong published = new AtomicLong();
        put("report", tokens.incrementAndGet(), "0");
        final Callable<Void> holder = () -> {
            long seen = 0;
            while (published.get() < 100) {
                final long value = Long.parseLong(text(store.read("report")));
                assertTrue(value >= seen);
                seen = value;
                try (FencedFile file = store.open("report", tokens.incrementAndGet())) {
                    file.put(bytes(Long.toString(Long.parseLong(text(file.read())) + 1)));
                    published.incrementAndGet();
                } catch (final StaleFileTokenException stale) {
                    Thread.sleep(stale.token() % 20);
                }
            }
            return null;
        };
        final ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (final Future<Void> done : threads.invokeAll(List.of(holder, holder, holder))) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }

        assertEquals(Long.toString(published.get()), text(store.read("report")));
    }

    @Test
    void theSameTokenContinuesItsSequenceAndALowerOneIsRefused() throws IOException {
        assertEquals(Optional.empty(), store.read("report"));
        assertEquals(List.of(), names(directory));

        assertEquals(1, put("report", Long.MAX_VALUE, "one"));
        assertEquals(2, put("report", Long.MAX_VALUE, "two"));

        assertEquals(
                Long.MAX_VALUE,
                assertThrows(StaleFileTokenException.class, () -> store.open("report", 9))
                        .fenceToken());
        assertEquals("two", text(store.read("report")));
    }

    @Test
    void aSourceThatFailsPublishesNothing() throws IOException {
        try (FencedFile file = store.open("report", 1)) {
            file.put(bytes("whole"));
            final InputStream closed = InputStream.nullInputStream();
            closed.close();

            assertThrows(IOException.class, () -> file.put(closed));

            assertEquals("whole", text(file.read()));
            assertEquals(2, file.put(bytes("next")));
        }
    }

    @Test
    void noNameLeavesTheDirectoryOrSharesAFile() throws IOException {
        final List<String> resources =
                List.of("..", ".", "../up", "/etc/x", "a/b", "a_b", "A_B", "a\\b", "é".repeat(64));
        for (final String resource : resources) {
            put(resource, 1, resource);
        }

        final List<String> read = new ArrayList<>();
        for (final String resource : resources) {
            read.add(text(store.read(resource)));
        }
        assertEquals(resources, read);
        assertEquals(List.of("store"), names(parent));
        assertEquals(resources.size(), names(directory).size());
        assertThrows(IllegalArgumentException.class, () -> store.open("a\0b", 1));
    }

    @Test
    void symbolicLinksAreNotFollowed() throws IOException {
        final Path outside = Files.createDirectory(parent.resolve("outside"));
        Files.createFile(outside.resolve("precious"));
        put("report", 1, "first");
        final Path resource = onlyResource();
        Files.createSymbolicLink(resource.resolve("staging-0000000000000000001-7"), outside);

        put("report", 2, "second");
        assertEquals(List.of("precious"), names(outside));

        Files.move(resource, parent.resolve("moved"));
        Files.createSymbolicLink(resource, outside);
        assertThrows(FileSystemException.class, () -> store.open("report", 3));
    }

    @Test
    void aMissingStoreOrVersionIsAnErrorAndNotAnEmptyFile() throws IOException {
        final Path unmounted = parent.resolve("unmounted");
        assertThrows(NoSuchFileException.class, () -> new FencedFileStore(unmounted).open("report", 1));
        assertFalse(Files.exists(unmounted));

        put("report", 1, "first");
        Files.delete(onlyResource().resolve("data-0000000000000000001-1"));
        assertThrows(NoSuchFileException.class, () -> store.read("report"));
    }

    private static String valueAt(final Step step) {
        return step.compareTo(Step.RENAMED) >= 0 ? "second" : "first";
    }

    private Process startHolder(final Step step) throws IOException {
        final String java =
                Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SteppedHolder.class.getName(),
                        directory.toString(),
                        step.name())
                .redirectErrorStream(true)
                .start();
    }

    private static void signal(final Process process, final String name) throws IOException, InterruptedException {
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor());
    }

    private long put(final String resource, final long token, final String text) throws IOException {
        try (FencedFile file = store.open(resource, token)) {
            return file.put(bytes(text));
        }
    }

    private Path onlyResource() throws IOException {
        return directory.resolve(names(directory).get(0));
    }

    private static List<String> names(final Path path) throws IOException {
        try (Stream<Path> children = Files.list(path)) {
            return children.map(child -> child.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(final Optional<FileVersion> found) throws IOException {
        try (FileVersion version = found.orElseThrow()) {
            return new String(version.content().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
