package io.fencegate.verification.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.client.fetch.FetchResponseFuzz;
import io.fencegate.client.gateway.LoginResponseFuzz;
import io.fencegate.client.gateway.ResponseFuzz;
import io.fencegate.client.replay.ReplayResponseFuzz;
import io.fencegate.cluster.membership.MemberStatusFuzz;
import io.fencegate.storage.admission.LoginFuzz;
import io.fencegate.storage.eventloop.BatchFuzz;
import io.fencegate.storage.eventloop.RequestFuzz;
import io.fencegate.storage.replay.FetchRequestFuzz;
import io.fencegate.storage.replay.ReplayRequestFuzz;
import io.fencegate.testsupport.Jvm;
import io.fencegate.transport.datagram.SealedDatagramFuzz;
import io.fencegate.transport.driver.server.IngressFuzz;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Bytes and texts that decoders bear: all that fuzzing has found interesting so far, and with {@code -Dfuzz.seconds=N} what
 * it finds now. In {@code src/test/resources/fuzz} each decoder has a folder: messages that were made by hand, what it could not
 * bear once, and in {@value #FINDS} what leads through all of its branches, a line of Base64 each.
 */
class FuzzTest {
    private static final int SECONDS = Integer.getInteger("fuzz.seconds", 0);
    private static final String FINDS = "finds.txt";
    private static final Base64.Encoder TEXT = Base64.getEncoder();
    private static final Path CORPORA = Path.of("src", "test", "resources", "fuzz");

    private static final Map<Class<?>, Consumer<byte[]>> TARGETS = Map.ofEntries(
            Map.entry(RequestFuzz.class, RequestFuzz::fuzzerTestOneInput),
            Map.entry(BatchFuzz.class, BatchFuzz::fuzzerTestOneInput),
            Map.entry(PackedListFuzz.class, PackedListFuzz::fuzzerTestOneInput),
            Map.entry(ResponseFuzz.class, ResponseFuzz::fuzzerTestOneInput),
            Map.entry(LoginFuzz.class, LoginFuzz::fuzzerTestOneInput),
            Map.entry(LoginResponseFuzz.class, LoginResponseFuzz::fuzzerTestOneInput),
            Map.entry(ScramFuzz.class, ScramFuzz::fuzzerTestOneInput),
            Map.entry(ReplayRequestFuzz.class, ReplayRequestFuzz::fuzzerTestOneInput),
            Map.entry(ReplayResponseFuzz.class, ReplayResponseFuzz::fuzzerTestOneInput),
            Map.entry(FetchRequestFuzz.class, FetchRequestFuzz::fuzzerTestOneInput),
            Map.entry(FetchResponseFuzz.class, FetchResponseFuzz::fuzzerTestOneInput),
            Map.entry(CommandFuzz.class, CommandFuzz::fuzzerTestOneInput),
            Map.entry(EventFuzz.class, EventFuzz::fuzzerTestOneInput),
            Map.entry(IngressFuzz.class, IngressFuzz::fuzzerTestOneInput),
            Map.entry(SealedDatagramFuzz.class, SealedDatagramFuzz::fuzzerTestOneInput),
            Map.entry(MemberStatusFuzz.class, MemberStatusFuzz::fuzzerTestOneInput),
            Map.entry(RespFuzz.class, RespFuzz::fuzzerTestOneInput),
            Map.entry(TicketFuzz.class, TicketFuzz::fuzzerTestOneInput),
            Map.entry(FileFuzz.class, FileFuzz::fuzzerTestOneInput),
            Map.entry(ConfigurationFuzz.class, ConfigurationFuzz::fuzzerTestOneInput));

    static Stream<Class<?>> targets() {
        return TARGETS.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("targets")
    void whatWasFoundIsBorne(final Class<?> target) throws IOException {
        final List<byte[]> inputs = new ArrayList<>(finds(target));
        assertFalse(inputs.isEmpty());
        try (Stream<Path> files = Files.list(corpus(target))) {
            for (final Path file : files.toList()) {
                inputs.add(Files.readAllBytes(file));
            }
        }
        for (final byte[] input : inputs) {
            try {
                TARGETS.get(target).accept(input);
            } catch (final RuntimeException | AssertionError broken) {
                throw new AssertionError("not borne, in Base64: " + TEXT.encodeToString(input), broken);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("targets")
    @Timeout(value = 1, unit = TimeUnit.DAYS, threadMode = ThreadMode.SAME_THREAD)
    void nothingElseIsFound(final Class<?> target, @TempDir final Path found) throws IOException, InterruptedException {
        assumeTrue(SECONDS > 0, "with -Dfuzz.seconds=N");
        int number = 0;
        for (final byte[] find : finds(target)) {
            Files.write(found.resolve(Integer.toString(number++)), find);
        }
        final Process jazzer = new ProcessBuilder(
                        Jvm.JAVA,
                        "@../../tuning/jvm/required.args",
                        "-cp",
                        Jvm.CLASS_PATH,
                        "com.code_intelligence.jazzer.Jazzer",
                        "--target_class=" + target.getName(),
                        "--instrumentation_includes=io.fencegate.**",
                        "--reproducer_path=target",
                        "-artifact_prefix=" + corpus(target) + "/",
                        "-max_total_time=" + SECONDS,
                        found.toString(),
                        corpus(target).toString())
                .inheritIO()
                .start();
        final int exitCode = jazzer.waitFor();
        keep(target, found);
        assertEquals(0, exitCode, "what it could not bear lies in " + corpus(target));
    }

    private static List<byte[]> finds(final Class<?> target) throws IOException {
        return Files.readAllLines(corpus(target).resolve(FINDS)).stream()
                .map(Base64.getDecoder()::decode)
                .toList();
    }

    private static void keep(final Class<?> target, final Path found) throws IOException {
        final Set<String> lines = new TreeSet<>();
        try (Stream<Path> files = Files.list(found)) {
            for (final Path file : files.toList()) {
                lines.add(TEXT.encodeToString(Files.readAllBytes(file)));
            }
        }
        Files.write(corpus(target).resolve(FINDS), lines);
    }

    private static Path corpus(final Class<?> target) {
        return CORPORA.resolve(target.getSimpleName());
    }
}
