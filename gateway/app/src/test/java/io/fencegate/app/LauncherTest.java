package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The launcher script in a small checkout of its own, with a {@code java} that prints its arguments and a {@code mvn}
 * that notes that it was called.
 */
@Tag("system")
class LauncherTest {
    private static final Path SCRIPT = Path.of(System.getProperty("root.directory"), "fencegate");

    @TempDir
    private Path directory;

    private List<String> wrapper = List.of();
    private Path home;
    private Path tools;
    private Path elsewhere;

    @BeforeEach
    void makeCheckout() throws IOException {
        home = Files.createDirectories(directory.resolve("a check out/.hidden"));
        tools = Files.createDirectories(directory.resolve("jdk/bin"));
        elsewhere = Files.createDirectories(directory.resolve("else where"));
        Files.copy(SCRIPT, home.resolve("fencegate"));
        for (final String file : List.of(
                "pom.xml",
                "gateway/app/pom.xml",
                "gateway/app/src/main/java/A.java",
                "gateway/app/src/main/java/B.java",
                "gateway/app/src/test/java/T.java",
                "tuning/jvm/required.args",
                "tuning/jvm/command.args",
                "tuning/profiles/laptop/jvm.args",
                "tuning/profiles/server/jvm.args")) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.writeString(home.resolve(file), "");
        }
        age(home);
        for (final String tool : List.of(
                "cat",
                "cksum",
                "dirname",
                "find",
                "grep",
                "head",
                "ls",
                "mkdir",
                "mv",
                "readlink",
                "rm",
                "sed",
                "sleep",
                "sync",
                "touch",
                "tr",
                "wc")) {
            Files.createSymbolicLink(tools.resolve(tool), which(tool));
        }
        tool("java", "for a in \"$@\"; do printf '<%s>\\n' \"$a\"; done");
        tool(
                "mvn",
                "echo \"$@\" >>'" + directory.resolve("built") + "'; pwd >>'" + directory.resolve("built")
                        + "'; mkdir -p gateway/app/target/lib benchmarks/target/lib gateway/verification/target/lib");
        release("25.0.3");
    }

    @Test
    void argumentsArriveAsTheyWereGiven() throws Exception {
        final List<String> given = List.of("write", "a b", "", "*", "$HOME", "it's", "\"q\"", "é", "-x", "--", "@f");

        final Run run = launch(given);

        assertEquals(0, run.exitCode(), run.err());
        final int main = run.args().indexOf("io.fencegate.app.Fencegate");
        assertEquals(given, run.args().subList(main + 1, run.args().size()));
        assertTrue(run.args().contains("-Dfencegate.home=" + home), run.out());
        assertTrue(run.args().contains("-Dfencegate.profile=laptop"), run.out());
        assertTrue(run.args().contains("@" + home + "/tuning/jvm/required.args"), run.out());
        assertTrue(run.args().contains(home + "/gateway/app/target/lib/*"), run.out());
    }

    @Test
    void aSequencerNodeGetsItsCollectorUnlessTheUserChoosesOne() throws Exception {
        final String raft = "@" + home + "/tuning/jvm/raft.args";
        for (final String command : List.of("server", "sequencer", "up")) {
            final List<String> args =
                    launch(List.of(command, "--profile=server")).args();
            assertTrue(args.indexOf(raft) > args.indexOf("@" + home + "/tuning/profiles/server/jvm.args"), command);
        }

        final Map<String, String> chosen = Map.of("FENCEGATE_JVM_ARGS", "-XX:-UseSerialGC -XX:+UseZGC");
        assertFalse(launch(List.of("server"), chosen).args().contains(raft));
        assertFalse(launch(List.of("gateway")).args().contains(raft));
    }

    @Test
    void itBuildsAtFirstUseAndThenStartsAtOnce() throws Exception {
        final Run first = launch(List.of("read", "x"));
        final Run second = launch(List.of("read", "x"));

        assertEquals(0, first.exitCode(), first.err());
        assertTrue(first.err().contains("building gateway/app"), first.err());
        assertEquals("", second.err());
        assertEquals(1, builds());
        assertTrue(Files.readString(directory.resolve("built")).contains(home.toString()), "built in the checkout");
    }

    @Test
    void itRebuildsWhenSourcesAreNewerThanWhatItBuilt() throws Exception {
        launch(List.of("read", "x"));
        renewed("gateway/app/src/main/java/A.java");
        launch(List.of("read", "x"));
        assertEquals(2, builds(), "a source was changed");

        launch(List.of("read", "x"));
        renewed("gateway/app/pom.xml");
        launch(List.of("read", "x"));
        assertEquals(3, builds(), "a pom was changed");

        renewed("gateway/app/src/test/java/T.java");
        launch(List.of("read", "x"));
        assertEquals(3, builds(), "a test is nothing that is launched");

        Files.delete(home.resolve("gateway/app/src/main/java/B.java"));
        renewed("gateway/app/src/main/java");
        launch(List.of("read", "x"));
        assertEquals(4, builds(), "a source was removed");
    }

    @Test
    void aChangedBenchmarkRebuildsOnlyTheBenchmarks() throws Exception {
        final String source = "benchmarks/src/main/java/C.java";
        Files.createDirectories(home.resolve(source).getParent());
        Files.writeString(home.resolve(source), "");
        launch(List.of("read", "x"));
        launch(List.of("bench"));
        renewed(source);

        launch(List.of("read", "x"));
        assertEquals(2, builds(), "the command line is not built from the benchmarks");

        launch(List.of("bench"));
        assertEquals(3, builds());
    }

    @Test
    void itIsFoundByARelativePath() throws Exception {
        final Run run = launch(elsewhere.relativize(home.resolve("fencegate")), List.of("read", "x"), Map.of());

        assertTrue(run.args().contains("-Dfencegate.home=" + home), run.out() + run.err());
    }

    @Test
    void aFailedBuildIsSaidAndTriedAgain() throws Exception {
        tool("mvn", "echo broken >&2; exit 1");

        final Run run = launch(List.of("read", "x"));

        assertEquals(2, run.exitCode());
        assertTrue(run.err().contains("broken") && run.err().contains("the build failed"), run.err());
        assertEquals("", run.out());
        assertFalse(Files.exists(home.resolve("gateway/app/target/launcher.lock")), "the lock must be gone");
        tool("mvn", "mkdir -p gateway/app/target/lib");
        assertEquals(0, launch(List.of("read", "x")).exitCode());
    }

    @Test
    void aLockOfABuildThatDiedIsTakenOver() throws Exception {
        final Path lock = Files.createDirectories(home.resolve("gateway/app/target/launcher.lock"));
        Files.writeString(lock.resolve("pid"), "999999999\n");

        assertEquals(0, launch(List.of("read", "x")).exitCode());
        assertEquals(1, builds());
    }

    @Test
    void aLockThatNobodyHoldsIsTakenOver() throws Exception {
        Files.createDirectories(home.resolve("gateway/app/target/launcher.lock"));
        tool("sleep", ":");
        assertEquals(0, launch(List.of("read", "x")).exitCode());
        assertEquals(1, builds());
    }

    @Test
    void whatCannotBeWrittenIsNoOtherBuild() throws Exception {
        // As on a disk that is full, or read-only: root may write wherever it can be written.
        tool("mkdir", "[ \"$1\" = -p ] || exit 1");
        Files.createDirectories(home.resolve("gateway/app/target"));
        final Run run = launch(List.of("read", "x"));
        assertEquals(2, run.exitCode());
        assertTrue(run.err().contains("cannot write to " + home + "/gateway/app/target"), run.err());
    }

    @Test
    void aLocaleThatIsOnlyNamedIsReplaced() throws Exception {
        tool("java", "printf '<%s>\\n' \"$LC_ALL\"");
        tool("locale", "echo UTF-8");
        final Map<String, String> german = Map.of("LC_ALL", "de_DE.UTF-8");
        assertEquals(
                List.of("de_DE.UTF-8"), launch(List.of("read", "x"), german).args());
        tool("locale", "echo ANSI_X3.4-1968");
        assertEquals(List.of("C.UTF-8"), launch(List.of("read", "x"), german).args());
    }

    @Test
    void withoutMavenOrJdkItSaysWhatToInstall() throws Exception {
        Files.delete(tools.resolve("mvn"));
        final Run noMaven = launch(List.of("read", "x"));
        Files.delete(tools.resolve("java"));
        final Run noJava = launch(List.of("read", "x"));

        assertEquals(2, noMaven.exitCode());
        assertTrue(noMaven.err().contains("install Maven"), noMaven.err());
        assertEquals(2, noJava.exitCode());
        assertTrue(noJava.err().contains("install a JDK"), noJava.err());
    }

    @Test
    void aJdkBefore25IsRefused() throws Exception {
        release("1.8.0_402");
        final Run old = launch(List.of("read", "x"));
        assertEquals(2, old.exitCode());
        assertTrue(old.err().contains("is version 8"), old.err());

        release("24.0.2");
        final Run previous = launch(List.of("read", "x"));
        assertEquals(2, previous.exitCode());
        assertTrue(previous.err().contains("is version 24, and Fencegate needs a JDK, 25 or newer"), previous.err());

        Files.delete(tools.getParent().resolve("release"));
        tool("java", "if [ \"$1\" = -version ]; then echo 'openjdk version \"25.0.1\" 2025' >&2; else echo ran; fi");
        final Run asked = launch(List.of("read", "x"));
        assertEquals("ran\n", asked.out());
    }

    @Test
    void theProfileGivesItsFlagsToTheRolesThatServe() throws Exception {
        final Run laptop = launch(List.of("up"));
        final Run option = launch(List.of("up", "--profile", "server"));
        final Run variable = launch(List.of("up"), Map.of("FENCEGATE_PROFILE", "server"));
        final Run proxy = launch(List.of("proxy"));
        final Run brief = launch(List.of("read", "x", "--profile=server"));
        final Run unknown = launch(List.of("up", "--profile", "../x"));

        assertTrue(laptop.args().contains("@" + home + "/tuning/profiles/laptop/jvm.args"), laptop.out());
        assertTrue(option.args().contains("@" + home + "/tuning/profiles/server/jvm.args"), option.out());
        assertTrue(variable.args().contains("@" + home + "/tuning/profiles/server/jvm.args"), variable.out());
        assertTrue(proxy.args().contains("@" + home + "/tuning/profiles/laptop/jvm.args"), proxy.out());
        assertTrue(brief.args().contains("@" + home + "/tuning/jvm/command.args"), brief.out());
        assertTrue(brief.args().contains("-Dfencegate.profile=server"), brief.out());
        assertEquals(2, unknown.exitCode());
        assertTrue(unknown.err().contains("choose one of: laptop server"), unknown.err());
    }

    @Test
    void benchChaosAndVerifyAreStartedFromTheirOwnModules() throws Exception {
        final Run bench = launch(List.of("bench", "--help"));
        final Run chaos = launch(List.of("chaos", "--help"));
        final Run verify = launch(List.of("verify", "--help"));

        assertTrue(bench.args().contains("io.fencegate.benchmarks.Bench"), bench.out());
        assertTrue(bench.args().contains(home + "/benchmarks/target/lib/*"), bench.out());
        assertTrue(chaos.args().contains("io.fencegate.verification.Verification"), chaos.out());
        assertTrue(chaos.args().contains(home + "/gateway/verification/target/lib/*"), chaos.out());
        assertTrue(verify.args().contains("io.fencegate.verification.Verification"), verify.out());
        assertTrue(verify.args().contains("@" + home + "/tuning/profiles/laptop/jvm.args"), verify.out());
    }

    @Test
    void itIsFoundThroughSymbolicLinks() throws Exception {
        final Path link = Files.createSymbolicLink(elsewhere.resolve("fg"), home.resolve("fencegate"));
        final Path relative = Files.createSymbolicLink(elsewhere.resolve("fg2"), Path.of("fg"));

        for (final Path script : List.of(link, relative)) {
            final Run run = launch(script, List.of("read", "x"), Map.of());
            assertTrue(run.args().contains("-Dfencegate.home=" + home), run.out() + run.err());
        }
    }

    @Test
    void aDistributionNeedsNoMaven() throws Exception {
        Files.delete(home.resolve("pom.xml"));
        Files.delete(tools.resolve("mvn"));
        final Run neither = launch(List.of("read", "x"));
        Files.createDirectories(home.resolve("lib"));
        final Run run = launch(List.of("read", "x"));
        final Run bench = launch(List.of("bench"));

        assertEquals(2, neither.exitCode());
        assertTrue(neither.err().contains("not a checkout or a distribution"), neither.err());
        assertEquals(0, run.exitCode(), run.err());
        assertTrue(run.args().contains(home + "/lib/*"), run.out());
        assertEquals(2, bench.exitCode());
        assertTrue(
                bench.err().contains("bench is not included in the distribution: run it from a checkout"), bench.err());
    }

    @Test
    void aDistributionHasItsScriptInAFolderOfItsOwn() throws Exception {
        Files.delete(home.resolve("pom.xml"));
        Files.createDirectories(home.resolve("lib"));
        final Path script = Files.createDirectories(home.resolve("bin")).resolve("fencegate");
        Files.move(home.resolve("fencegate"), script);
        final Path link = Files.createSymbolicLink(elsewhere.resolve("fencegate"), script);

        final Run run = launch(link, List.of("read", "x"), Map.of());

        assertEquals(0, run.exitCode(), run.err());
        assertTrue(run.args().contains("-Dfencegate.home=" + home), run.out());
        assertTrue(run.args().contains(home + "/lib/*"), run.out());
    }

    @Test
    void anUnpackedDistributionRuns() throws Exception {
        final Path lib = Files.createDirectories(home.resolve("lib"));
        Files.delete(home.resolve("pom.xml"));
        copyTuning();
        for (final String entry : System.getProperty("java.class.path").split(":")) {
            final Path path = Path.of(entry);
            if (Files.isDirectory(path)) {
                jar(path, lib.resolve("classes-" + entry.hashCode() + ".jar"));
            } else {
                Files.createSymbolicLink(lib.resolve(path.getFileName()), path);
            }
        }
        final Path key = directory.resolve("a key");

        final Run run = launch(
                home.resolve("fencegate"),
                List.of("keygen", key.toString(), "--json"),
                Map.of("JAVA_HOME", System.getProperty("java.home")));

        assertEquals(0, run.exitCode(), run.err());
        assertEquals("", run.err());
        assertTrue(run.out().startsWith("{\"file\":\"" + key + "\",\"fingerprint\":\""), run.out());
        assertTrue(Files.exists(key));
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "create"})
    void theSetUpCommandsOfAClusterStartAsShortCommands(final String command) throws Exception {
        assertTrue(launch(List.of("server", command)).out().contains("tuning/jvm/command.args"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "server"})
    void aCommandOrAHostCreatesTheClassDataWithoutWaitingForIt(final String command) throws Exception {
        final Path cache = directory.resolve("cache");
        final Path gate = directory.resolve("gate");
        final Map<String, String> variables = Map.of("FENCEGATE_CACHE", cache.toString());
        tool("java", """
                for a in "$@"; do case $a in
                    -XX:DumpLoadedClassList=*)
                        until [ -e '%s' ] || [ ! -d '%s' ]; do sleep 0.05; done; : >"${a#*=}" ;;
                    -XX:SharedArchiveFile=*/archive) echo classes >"${a#*=}" ;;
                    *) printf '<%%s>\\n' "$a" ;;
                esac; done""".formatted(gate, cache));
        limitMemory("0::/a/b", "a/memory.max", 2L << 30);

        assertEquals(0, launch(List.of("gateway"), variables).exitCode());
        assertFalse(Files.exists(cache));

        final Run first = launch(List.of(command), variables);
        assertEquals(0, first.exitCode(), first.err());
        assertFalse(first.out().contains("SharedArchiveFile"), first.out());

        Files.createFile(gate);
        Await.slowlyUntil(
                () -> String.join(" ", cache.toFile().list()).matches("[-\\d]+-8"), () -> "no archive in " + cache);
        assertTrue(launch(List.of("gateway"), variables).out().contains("-XX:SharedArchiveFile=" + cache));
    }

    @ParameterizedTest
    @CsvSource({
        "0::/a/b, a/b/memory.max",
        "0::/a/b, a/memory.max",
        "0::/, memory.max",
        "4:memory:/a, memory/a/memory.limit_in_bytes"
    })
    void aHostCreatesNoClassDataUnderATightMemoryLimit(final String group, final String file) throws Exception {
        final Path cache = directory.resolve("cache");
        limitMemory(group, file, 512 << 20);

        final Run run = launch(List.of("server"), Map.of("FENCEGATE_CACHE", cache.toString()));

        assertEquals(0, run.exitCode(), run.err());
        assertFalse(Files.exists(cache));
    }

    @Test
    void asProcess1ItStopsAJvmThatHasNoHandlersYet() throws Exception {
        // A build that runs in the background ignores SIGINT, and a shell cannot trap a signal that starts ignored.
        wrapper = List.of(
                "/usr/bin/unshare", "--map-root-user", "--pid", "--kill-child", "/usr/bin/env", "--default-signal=INT");
        assumeTrue(
                Files.isExecutable(Path.of(wrapper.get(0)))
                        && launch(List.of("read", "x")).exitCode() == 0,
                "SKIPPED: this user cannot create a PID namespace");

        tool("java", "kill -TERM 1; exec sleep 3600");
        assertEquals(143, launch(List.of("gateway")).exitCode());

        tool("java", "trap 'echo stopped; exit 7' TERM; kill -INT 1; while :; do sleep 0.05; done");
        final Run handled = launch(List.of("gateway"));
        assertEquals(7, handled.exitCode(), handled.err());
        assertEquals("stopped\n", handled.out());
    }

    /** Makes {@code cat} show a cgroup, whose only limit is in this file. */
    private void limitMemory(final String group, final String file, final long length) throws IOException {
        tool("cat", """
                case $1 in
                    /proc/self/cgroup) echo '%s' ;;
                    '/sys/fs/cgroup/%s') echo %d ;;
                    /sys/fs/cgroup/*/memory.limit_in_bytes) echo 9223372036854771712 ;;
                    /sys/fs/cgroup/*) echo max ;;
                    *) exec '%s' "$@" ;;
                esac""".formatted(group, file, length, which("cat")));
    }

    private void copyTuning() throws IOException {
        final Path source = SCRIPT.resolveSibling("tuning/jvm");
        for (final String file : List.of("required.args", "command.args", "raft.args")) {
            Files.copy(
                    source.resolve(file),
                    home.resolve("tuning/jvm").resolve(file),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static void jar(final Path classes, final Path jar) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                var files = Files.walk(classes)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
                Files.copy(file, out);
                out.closeEntry();
            }
        }
    }

    private Run launch(final List<String> args) throws Exception {
        return launch(args, Map.of());
    }

    private Run launch(final List<String> args, final Map<String, String> variables) throws Exception {
        return launch(home.resolve("fencegate"), args, variables);
    }

    private Run launch(final Path script, final List<String> args, final Map<String, String> variables)
            throws Exception {
        final List<String> command = new ArrayList<>(wrapper);
        command.addAll(List.of("/bin/sh", script.toString()));
        command.addAll(args);
        final Path out = Files.createTempFile(directory, "out", "");
        final Path err = Files.createTempFile(directory, "err", "");
        final ProcessBuilder builder = new ProcessBuilder(command)
                .directory(elsewhere.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().clear();
        builder.environment().put("PATH", tools.toString());
        builder.environment().put("LC_ALL", "C.UTF-8");
        builder.environment().put("FENCEGATE_CACHE", "");
        builder.environment().putAll(variables);
        final Process process = builder.start();
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("the launcher hangs: " + Files.readString(err));
        }
        return new Run(process.exitValue(), Files.readString(out), Files.readString(err));
    }

    private long builds() throws IOException {
        final Path built = directory.resolve("built");
        return Files.readAllLines(built).stream()
                .filter(line -> line.contains("package"))
                .count();
    }

    /** All was made an hour ago and built half an hour ago; this one file is newer. */
    private void renewed(final String file) throws IOException {
        age(home);
        final Path stamp = home.resolve("gateway/app/target/launcher.stamp");
        Files.setLastModifiedTime(stamp, FileTime.from(Instant.now().minus(Duration.ofMinutes(30))));
        Files.setLastModifiedTime(home.resolve(file), FileTime.from(Instant.now()));
    }

    private void release(final String version) throws IOException {
        Files.writeString(tools.getParent().resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    }

    /** In the place of a link to the machine's own. */
    private void tool(final String name, final String body) throws IOException {
        final Path file = tools.resolve(name);
        Files.deleteIfExists(file);
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static Path which(final String tool) {
        for (final String folder : List.of("/bin", "/usr/bin")) {
            if (Files.isExecutable(Path.of(folder, tool))) {
                return Path.of(folder, tool);
            }
        }
        throw new AssertionError("tool is missing: " + tool);
    }

    private static void age(final Path root) throws IOException {
        try (var files = Files.walk(root)) {
            for (final Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofHours(1))));
            }
        }
    }

    /** How the launcher ended. */
    private record Run(int exitCode, String out, String err) {
        private List<String> args() {
            return out.lines().map(line -> line.substring(1, line.length() - 1)).toList();
        }
    }
}
