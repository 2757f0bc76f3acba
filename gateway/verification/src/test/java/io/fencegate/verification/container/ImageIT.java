package io.fencegate.verification.container;

import static io.fencegate.verification.container.Program.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Builds the image, and runs it in namespaces. */
@Tag("system")
@Timeout(600)
final class ImageIT {
    private static final String BUILD = Image.SOURCES.resolve("build-image").toString();
    private static final String WRITE =
            "name=$(printf 'gr\\303\\266\\303\\237e'); fencegate lock $name -- sh -c \"echo one | fencegate write $name\"";

    private static Image image;

    @TempDir
    private Path directory;

    @BeforeAll
    @Timeout(600)
    static void build(@TempDir final Path shared) throws Exception {
        Image.assumeSupported(shared);
        image = Image.build(shared.resolve("image"));
    }

    @Test
    void servesOnAReadOnlyRootAndStopsCleanlyAsProcessOne() throws Exception {
        final Container container = withVolumes();
        try (Program server = container.start("up", "--nodes", "1")) {
            final ProcessHandle first = Container.processOne(server.awaitReady());
            assertContains(
                    Files.readString(Path.of("/proc/" + first.pid() + "/status")),
                    "NSpid:\t" + first.pid() + "\t1\n",
                    "Uid:\t10001\t10001",
                    "CapEff:\t0000000000000000");
            assertContains(container.exec(server, "mkdir", "/etc/fencegate/x").fail(), "Read-only file system");
            assertContains(container.exec(server, "sh", "-c", WRITE).succeed(), "ACCEPTED resource=größe");

            first.destroy();
            server.succeed();
            assertContains(server.err(), "up has stopped");
            assertFalse(server.err().matches("(?s).*(Exception|WARN|not found).*"), server::toString);
        }
    }

    /** Nothing but the volume and a {@code noexec} /dev/shm is writable, and no user has an entry in /etc/passwd. */
    @Test
    @Tag("full")
    void anyUserServesFromAVolumeOfItsFsGroup() throws Exception {
        final Path volume = Files.createDirectory(directory.resolve("data"));
        final String write = "fencegate lock $0 -- sh -c \"echo $0 | fencegate write $0\" && fencegate read by-1000";
        for (final int user : List.of(1000, 1001)) {
            final String kubelet = "chgrp -R 3000 . && chmod -R ug+rw . && find . -type d -exec chmod ug+x,g+s {} +";
            Program.start(directory, "sh", "-c", "cd \"$0\" && " + kubelet, volume.toString())
                    .succeed();
            final Container container =
                    image.container().user(user, 2000, 3000).mount(volume, "/var/lib/fencegate", false);
            try (Program server = container.start("up", "--nodes", "1", "--set", "journal.segment.length=1m")) {
                final Program client = container.exec(server.awaitReady(), "sh", "-c", write, "by-" + user);
                assertContains(client.succeed(), "ACCEPTED resource=by-" + user, "\nby-1000");
                Container.processOne(server).destroy();
                server.succeed();
            }
        }
    }

    @Test
    @Tag("full")
    void aClientOfAnyUserReadsItsSecretAndNeedsNoWritableDirectory() throws Exception {
        final Path secret = Files.createDirectory(directory.resolve("secret"));
        final Path login = Files.writeString(secret.resolve("app.login"), "app:a long enough secret\n");
        Files.setAttribute(login, "unix:gid", 3000);
        Files.setAttribute(login, "unix:mode", 0440);
        try (Program server = withVolumes().start("up", "--nodes", "1", "--set", "sequencer.members=127.0.0.1:13110")) {
            final Container client = image.container()
                    .user(1000, 2000, 3000)
                    .networkOf(server.awaitReady())
                    .mount(secret, "/etc/fencegate/login", true);
            final Program lock = client.start(
                    "lock",
                    "a",
                    "--url=fencegate://127.0.0.1?gateway=none",
                    "--",
                    "cat",
                    "/etc/fencegate/login/app.login");

            assertContains(lock.succeed(), "app:");
            assertFalse(lock.err().contains("native"), lock::toString);
        }
    }

    @Test
    void containerdGetsTheFullName() throws Exception {
        final String version = image.config("org.opencontainers.image.version").get(0);
        assertContains(
                Program.start(directory, "tar", "-xOf", image.archive().toString(), "index.json")
                        .succeed(),
                "\"io.containerd.image.name\":\"docker.io/library/fencegate:" + version + "\"");
    }

    @Test
    void theJvmFollowsTheLimitsOfItsCgroup() throws Exception {
        final Container container = image.container()
                .environment(Map.of("FENCEGATE_JVM_ARGS", "-Xlog:gc+init -XX:-UseSerialGC -XX:+UseG1GC"));
        try (ControlGroup group = new ControlGroup(400 << 20)) {
            for (final String command : List.of("up", "acquire")) {
                final List<String> line = group.joining(container.command(List.of(command, "--help")));
                assertContains(
                        Program.start(new ProcessBuilder(line), directory).succeed(),
                        "total, 1 available",
                        "Heap Max Capacity: 200M");
            }
        }
    }

    @Test
    @Tag("full")
    void servesWithOneCpuAndHalfAGibibyte() throws Exception {
        final Container container = withVolumes();
        try (ControlGroup group = new ControlGroup(512 << 20);
                Program server = Program.start(
                        new ProcessBuilder(group.joining(container.command(List.of("up", "--nodes", "1")))),
                        directory)) {
            assertContains(
                    container.exec(server.awaitReady(), "sh", "-c", WRITE).succeed(), "ACCEPTED");
            Container.processOne(server).destroy();
            server.succeed();
        }
    }

    @Test
    @Tag("full")
    void pinsTheEventLoop() throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "needs two cores");
        final Map<String, String> settings = Map.of("FENCEGATE_PROFILE", "pinned", "FENCEGATE_GATEWAY_WARMUP", "0");
        try (Program server = withVolumes().environment(settings).start("up", "--nodes", "1")) {
            Container.processOne(server.awaitReady()).destroy();
            server.succeed();
            assertContains(server.err(), "affinities verified");
        }
    }

    @Test
    @Tag("full")
    void aSecondBuildHasTheSameBytes() throws Exception {
        assertEquals(
                -1,
                Files.mismatch(
                        image.archive(),
                        Image.build(directory.resolve("an other")).archive()));
    }

    @Test
    @Tag("full")
    void theDockerfilesBuildStepWritesTheSameFiles() throws Exception {
        final Path rootfs = directory.resolve("rootfs");
        Program.start(directory, BUILD, "--jdk", System.getProperty("java.home"), "--rootfs", rootfs.toString())
                .succeed();

        assertEquals(listing(image.rootfs()), listing(rootfs));
    }

    @Test
    void theDockerfileHasTheSameConfiguration() throws IOException {
        assertContains(
                Files.readString(Image.SOURCES.resolve("Dockerfile")),
                "\nUSER " + image.config("User").get(0) + "\n",
                "\nENV " + String.join(" ", image.config("Env")) + "\n",
                "\nWORKDIR " + image.config("WorkingDir").get(0) + "\n",
                "\nENTRYPOINT [\"" + image.config("Entrypoint").get(0) + "\"]\n");
    }

    @Test
    void chartAndComposeFileNameThisVersion() throws IOException {
        final String version = image.config("org.opencontainers.image.version").get(0);
        assertContains(Files.readString(Image.SOURCES.resolve("chart/Chart.yaml")), "appVersion: " + version + "\n");
        assertContains(Files.readString(Image.SOURCES.resolve("compose.yaml")), "fencegate:" + version + "}");
        assertContains(Files.readString(Image.SOURCES.resolve("compose.server.yaml")), "fencegate:" + version + "}");
    }

    @Test
    void copiedPackagesComeWithTheirLicences() {
        for (final String name : List.of("libc6", "dash", "coreutils", "sed", "tar", "openssl")) {
            assertTrue(Files.isRegularFile(image.rootfs().resolve("usr/share/doc/" + name + "/copyright")), name);
        }
        assertTrue(Files.isDirectory(image.rootfs().resolve("opt/java/legal/java.base")));
    }

    @Test
    void badArgumentsAreRefused() throws Exception {
        final String file = directory.resolve("image.tar").toString();
        assertContains(Program.start(directory, BUILD, "--tag", "Upper:1", file).fail(), "is not NAME:TAG");
        assertContains(
                Program.start(directory, BUILD, "--from=" + directory, file).fail(), "neither an unpacked");
        assertContains(
                Program.start(directory, BUILD, "--jdk=" + directory, file).fail(), "has no bin/jlink");
        assertContains(Program.start(directory, BUILD, "--rootfs=" + directory).fail(), "needs a new directory");
        assertFalse(Files.exists(Path.of(file)));

        final Container secrets = image.container().entrypoint(List.of("create-secrets"));
        assertContains(secrets.start("/etc/fencegate").fail(), "cannot write to /etc/fencegate as user 10001");
        assertContains(secrets.start("--kubernetes", "a", "b,DNS:c").fail(), "not a host name");
        assertContains(secrets.start("--kubernetes", "a", "1.2.3").fail(), "cannot create the certificate");
    }

    @Test
    @Tag("full")
    void createSecretsKeepsWhatExistsAndPrintsWhatTheChartMounts() throws Exception {
        final Container secrets = withVolumes().entrypoint(List.of("create-secrets"));
        secrets.start(".").succeed();
        final List<String> first = listing(directory.resolve("data"));
        assertEquals("", secrets.start(".").succeed());
        assertEquals(first, listing(directory.resolve("data")));

        final String printed = image.container()
                .entrypoint(List.of("create-secrets"))
                .start("--kubernetes", "a")
                .succeed();
        assertContains(printed, "\"a-seal\"", "\"a-credentials\"", "\"a-logins\"", "\"a-tls\"");
        assertContains(printed, " seal.key: ", " credentials: ", " admin.login: ", " tls.crt: ", " tls.key: ");
    }

    private Container withVolumes() throws IOException {
        return image.container()
                .mount(Container.newVolume(directory.resolve("data")), "/var/lib/fencegate", false)
                .mount(Container.newVolume(directory.resolve("tmp")), "/tmp", false);
    }

    /** Returns each file's owner, mode, link target and checksum. */
    private List<String> listing(final Path root) throws Exception {
        final String find = "cd \"$0\" && find . -mindepth 1 -printf '%p %U:%G %m %l\\n' -type f -exec cksum {} +";
        return Stream.of(Program.start(directory, "sh", "-c", find, root.toString())
                        .succeed()
                        .split("\n"))
                .sorted()
                .toList();
    }
}
