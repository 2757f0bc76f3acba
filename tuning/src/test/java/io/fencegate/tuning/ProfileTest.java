package io.fencegate.tuning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for every profile: a reason beside each setting, and a JVM that takes the arguments. */
class ProfileTest {
    private static final Path ROOT = Path.of(System.getProperty("root.directory"));

    static Stream<Profile> profiles() {
        return Profile.names().stream().map(Profile::named);
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void eachSettingHasItsReason(final Profile profile) {
        assertFalse(profile.settings().isEmpty());
        for (final ProfileSetting setting : profile.settings()) {
            assertTrue(setting.reason().length() > 20, () -> "no reason: " + setting);
        }
        for (final SettingsReader.Line line : SettingsReader.lines("profiles/" + profile.name() + "/jvm.args")) {
            assertTrue(line.reason().length() > 20, () -> "no reason: " + line);
        }
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void noKeyIsSetTwice(final Profile profile) {
        assertEquals(profile.settings().size(), profile.values().size());
    }

    @Test
    void allProfilesSetTheSameKeysOfOurs() {
        final Set<Set<String>> keys = new HashSet<>();
        profiles().forEach(profile -> {
            final Set<String> ours = new HashSet<>(profile.values().keySet());
            ours.removeIf(key -> key.startsWith(Profile.AERON_PREFIX));
            keys.add(ours);
        });
        assertEquals(1, keys.size(), keys::toString);
    }

    @Test
    void anUnknownProfileIsNamedTogetherWithThoseThatExist() {
        final Exception refused = assertThrows(IllegalArgumentException.class, () -> Profile.named("mainframe"));
        assertEquals("no such profile: profile=mainframe known=[laptop, pinned, server]", refused.getMessage());
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void theJvmTakesTheArguments(final Profile profile, @TempDir final Path directory) throws Exception {
        final Started jvm = start(directory, "-Xmx64m", profile.name());
        assertEquals(0, jvm.exit(), jvm::output);
        assertFalse(jvm.output().toLowerCase(Locale.ROOT).contains("warning"), jvm::output);
    }

    @ParameterizedTest
    @CsvSource({"laptop, 400m, 200", "laptop, 8g, 512", "pinned, 400m, 200", "server, 400m, 200", "server, 8g, 1024"})
    void theHeapFollowsTheMemoryLimit(
            final String profile, final String limit, final long heapMib, @TempDir final Path directory)
            throws Exception {
        final Started jvm = start(
                directory, List.of("-XX:MaxRAM=" + limit, "-XX:-AlwaysPreTouch", "-XX:+PrintFlagsFinal"), profile);

        final String flags = jvm.output().replaceAll(" +", " ");
        assertTrue(flags.contains(" MaxHeapSize = " + (heapMib << 20) + " "), flags);
        assertTrue(
                flags.contains(" InitialHeapSize = " + ((profile.equals("laptop") ? 64 : heapMib) << 20) + " "), flags);
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void aSequencerNodeUsesG1WithASmallYoungGeneration(final Profile profile, @TempDir final Path directory)
            throws Exception {
        final String raft = "@" + ROOT.resolve("tuning/jvm/raft.args");
        final Started jvm = start(directory, List.of(raft, "-XX:MaxRAM=256m", "-XX:+PrintFlagsFinal"), profile.name());

        final String flags = jvm.output().replaceAll(" +", " ");
        assertEquals(0, jvm.exit(), flags);
        assertTrue(flags.contains(" UseG1GC = true "), flags);
        assertTrue(flags.contains(" MaxNewSize = " + (32 << 20) + " "), flags);
        assertEquals(!profile.name().equals("laptop"), flags.contains(" MaxHeapFreeRatio = 100 "), flags);
    }

    @Test
    void anArgumentThatTheJvmDoesNotKnowWouldBeNoticed(@TempDir final Path directory) throws Exception {
        final Started jvm = start(directory, "-XX:+NoSuchFlag", "laptop");
        assertEquals(1, jvm.exit(), jvm::output);
    }

    private static Started start(final Path directory, final String flag, final String profile)
            throws IOException, InterruptedException {
        // Small, so that a heap touched whole at start does not disturb other tests; the last flag counts.
        return start(directory, List.of("-Xms16m", "-Xmx64m", flag), profile);
    }

    private static Started start(final Path directory, final List<String> flags, final String profile)
            throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + ROOT.resolve("tuning/jvm/required.args"));
        command.add("@" + ROOT.resolve("tuning/profiles/" + profile + "/jvm.args"));
        command.addAll(flags);
        command.add("-version");
        final Path output = directory.resolve("output");
        final Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS));
            return new Started(process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }

    /** How a JVM ended. */
    private record Started(int exit, String output) {}
}
