package io.fencegate.client.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stale holder changes nothing that a reader sees, wherever it is paused or killed. */
@Tag("system")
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
    @Tag("full")
    void aHolderThatIsStoppedAtAnyStepChangesNothingAfterItsSuccessorHasRead(final Step step) throws Exception {
        put("report", 1, "first");
        final Process holder = startHolder(step);
        try (BufferedReader output = holder.inputReader()) {
            assertEquals("waiting", output.readLine());
            signal(holder, "STOP");
            try (FencedFile successor = store.open("report", 3)) {
                final String found = text(successor.read());
                assertEquals(valueAt(step), found);
                final List<FileVersionInfo> versions = store.versions("report");

                signal(holder, "CONT");
                holder.getOutputStream().write('\n');
                holder.getOutputStream().flush();

                assertEquals(found.equals("second") ? "published" : "stale", output.readLine());
                assertEquals(0, holder.waitFor());
                assertEquals(found, text(store.read("report")));
                assertEquals(versions, store.versions("report"));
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
        runAll(List.of(holder, holder, holder));

        assertEquals(Long.toString(published.get()), text(store.read("report")));
    }

    /** The second put deletes the version whose sequence the paused process had chosen, so that name is free again. */
    @Test
    void aPausedPutNeitherBlocksNorRepeatsThePutsOfItsOwnToken() throws Exception {
        final Process holder = startHolder(Step.PUT_CHECKED);
        try (BufferedReader output = holder.inputReader()) {
            assertEquals("waiting", output.readLine());
            assertEquals(1, put("report", 2, "one"));
            assertEquals(2, put("report", 2, "two"));

            holder.getOutputStream().write(bytes("\n\n"));
            holder.getOutputStream().flush();
            assertEquals(0, holder.waitFor());
        } finally {
            holder.destroyForcibly().waitFor();
        }

        assertEquals(List.of("2-3 second"), kept());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1000})
    void parallelPutsUnderOneTokenGetConsecutiveSequences(final int keepCount) throws Exception {
        keep(7, keepCount);
        final AtomicLong contents = new AtomicLong();
        final Map<Long, String> published = new ConcurrentHashMap<>();
        final Callable<Void> writer = () -> {
            try (FencedFile file = store.open("report", 7)) {
                for (int i = 0; i < 15; i++) {
                    final String content = "content " + contents.incrementAndGet();
                    published.put(file.put(bytes(content)), content);
                }
            }
            return null;
        };

        runAll(Collections.nCopies(8, writer));

        assertEquals(120, published.size());
        assertEquals(
                LongStream.rangeClosed(Math.max(1, 121 - keepCount), 120)
                        .mapToObj(sequence -> "7-" + sequence + " " + published.get(sequence))
                        .toList(),
                kept());
    }

    @Test
    void laterHoldersKeepAsManyVersionsAsWasSet() throws IOException {
        assertEquals(List.of(), kept());
        keep(1, 3);
        put("report", 1, "a");
        put("report", 2, "b");
        put("report", 2, "cc");
        put("report", 3, "");

        assertEquals(List.of("2-1 b", "2-2 cc", "3-1 "), kept());
        assertEquals(
                List.of(1L, 2L, 0L),
                store.versions("report").stream().map(FileVersionInfo::length).toList());
        assertEquals(Optional.empty(), store.read("report", 1, 1));

        keep(4, 1);
        put("report", 4, "d");
        assertEquals(List.of("4-1 d"), kept());
        assertThrows(IllegalArgumentException.class, () -> keep(4, 0));
    }

    @Test
    void aHolderThatIsFencedWhileItSetsTheCountChangesNothing() throws IOException {
        try (FencedFile stale = FencedFile.open(new ResourceDirectory(directory, "report"), 1, step -> {
            if (step == Step.DRAFT_SYNCED) {
                keep(2, 5);
            }
        })) {
            assertThrows(StaleFileTokenException.class, () -> stale.keepVersions(1));
        }

        put("report", 2, "a");
        put("report", 2, "b");
        assertEquals(List.of("2-1 a", "2-2 b"), kept());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "three", "2147483648", "1\n                 and more"})
    void aDamagedCountIsNamedAndDeletesNothing(final String content) throws IOException {
        put("report", 1, "a");
        final Path file = Files.writeString(onlyResource().resolve("keep"), content);

        assertEquals(
                file.toString(),
                assertThrows(FileSystemException.class, () -> put("report", 1, "b"))
                        .getFile());

        keep(1, 2);
        put("report", 1, "c");
        assertEquals(List.of("1-1 a", "1-2 c"), kept());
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

    private static void runAll(final List<Callable<Void>> tasks) throws Exception {
        final ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (final Future<Void> done : threads.invokeAll(tasks)) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void keep(final long token, final int count) {
        try (FencedFile file = store.open("report", token)) {
            file.keepVersions(count);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private List<String> kept() throws IOException {
        final List<String> kept = new ArrayList<>();
        for (final FileVersionInfo version : store.versions("report")) {
            kept.add(version.token() + "-" + version.sequence() + " "
                    + text(store.read("report", version.token(), version.sequence())));
        }
        return kept;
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
