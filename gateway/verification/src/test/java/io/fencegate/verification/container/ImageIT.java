package io.fencegate.verification.container;

import static io.fencegate.verification.container.Program.assertContains;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the image, and runs it in namespaces. */
final class ImageIT {
    private static final String DATA = "/var/lib/fencegate";

    private static Image image;

    @TempDir
    private Path directory;

    @BeforeAll
    static void build(@TempDir final Path shared) throws Exception {
        Image.assumeSupported(shared);
        image = Image.build(shared.resolve("image"));
    }

    @Test
    void servesOnAReadOnlyRootAndStopsCleanlyAsProcessOne() throws Exception {
        try (Program server = withData().start("up", "--nodes", "1").awaitReady()) {
            final ProcessHandle java = Container.processOne(server);
            assertContains(java.info().command().orElseThrow(), "/opt/java/bin/java");
            assertContains(
                    Files.readString(Path.of("/proc/" + java.pid() + "/status")),
                    "NSpid:\t" + java.pid() + "\t1\n",
                    "Uid:\t10001\t10001",
                    "CapEff:\t0000000000000000");
            assertContains(
                    exec(server, "fencegate lock größe -- sh -c 'echo one | fencegate write größe'"),
                    "ACCEPTED resource=größe");

            java.destroy();
            server.succeed();
            assertFalse(server.err().contains("Exception"), server::toString);
        }
    }

    private Container withData() throws IOException {
        return image.container()
                .mount(Container.newVolume(directory.resolve("data")), DATA, false)
                .mount(Container.newVolume(directory.resolve("tmp")), "/tmp", false);
    }

    /** Runs a shell command in a running container, like {@code docker exec}. */
    private String exec(final Program container, final String script) throws Exception {
        final Path file = Files.writeString(directory.resolve("data/script"), script);
        final ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(List.of(
                "nsenter",
                "--target=" + Container.processOne(container).pid(),
                "--all",
                "--root",
                "--wd",
                "--setuid=10001",
                "--setgid=10001",
                "/usr/bin/env",
                "-i")));
        builder.command().addAll(image.config("Env"));
        builder.command().addAll(List.of("sh", "-e", file.getFileName().toString()));
        return Program.start(builder, directory).succeed();
    }
}
