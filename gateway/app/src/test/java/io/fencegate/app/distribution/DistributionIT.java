package io.fencegate.app.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The tar.gz, unpacked in an empty folder: what is in it, and that it starts from anywhere, fast, and without a word. */
@Timeout(600)
class DistributionIT {
    private static final long TIMEOUT_SECONDS = 240;

    @TempDir
    private Path directory;

    private Path home;
    private Shell shell;

    @BeforeEach
    void unpack() throws Exception {
        final Path elsewhere = Files.createDirectories(directory.resolve("some where"));
        shell = Shell.open(elsewhere, directory.resolve("tools"), Map.of("FENCEGATE_CACHE", cache().toString()));
        shell.run("tar xzf '" + Packages.tarball() + "' -C '" + directory + "'", TIMEOUT_SECONDS);
        home = directory.resolve(Packages.name());
    }

    @AfterEach
    void close() throws IOException {
        shell.close();
    }

    @Test
    void everythingIsInIt() throws IOException {
        for (final String file : List.of(
                "bin/fencegate",
                "tuning/jvm/required.args",
                "tuning/profiles/server/jvm.args",
                "LICENSE",
                "README.md",
                "docs/README.md",
                "docs/operate/cluster.md",
                "CHANGELOG.md",
                "javadoc/index.html",
                "javadoc/io/fencegate/client/PolledLog.html",
                "javadoc/io/fencegate/core/grant/Grant.html",
                "javadoc/io/fencegate/journal/JournalReader.html",
                "sample/three-nodes/fencegate.properties",
                "sample/replicated/fencegate.properties",
                "schemas/fencegate-wire.xml",
                "schemas/fencegate-journal.xml",
                "schemas/fencegate-snapshot.xml",
                "systemd/fencegate-proxy.service",
                "systemd/fencegate-gateway-member@.service",
                "systemd/fencegate-server.service",
                "systemd/fencegate-sequencer@.service")) {
            assertTrue(Files.isRegularFile(home.resolve(file)), file);
        }
        final String completion = Files.readString(home.resolve("completion/fencegate.bash"));
        for (final String command : List.of("acquire", "sequencer", "gateway", "proxy", "audit")) {
            assertTrue(completion.contains(command), command);
        }
    }

    @Test
    void theManualLinksOnlyToShippedFiles() throws IOException {
        final Pattern relativeLink = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]+)[^)\\s]*\\)");
        final List<Path> pages;
        try (Stream<Path> files = Files.walk(home)) {
            pages = files.filter(file -> file.toString().endsWith(".md")).toList();
        }
        int checked = 0;
        for (final Path page : pages) {
            final Matcher link = relativeLink.matcher(Files.readString(page));
            while (link.find()) {
                assertTrue(Files.exists(page.resolveSibling(link.group(1))), page + " links to " + link.group(1));
                checked++;
            }
        }
        assertTrue(checked > pages.size(), "links=" + checked);
    }

    @Test
    void everyLibraryComesWithItsLicenceAndIsOnTheList() throws IOException {
        final List<String> notices = Files.readAllLines(home.resolve("licences/THIRD-PARTY.txt"));
        final Path list = home.resolve("fencegate.cdx.json");
        assertTrue(Files.isRegularFile(list), "the list of what is in it is made online only: build without -o");
        final String bill = Files.readString(list);
        for (final Path jar : libraries()) {
            final String name = jar.getFileName().toString().replaceFirst("(-native|-linux-x86_64)?\\.jar$", "");
            final int dash = name.startsWith("fencegate-")
                    ? name.indexOf('-', "fencegate-".length())
                    : name.replaceFirst("-\\d.*", "").length();
            final String artifact = name.substring(0, dash);
            final String version = name.substring(dash + 1);
            assertTrue(bill.contains("/" + artifact + "@" + version), () -> "not on the list: " + jar);
            if (!artifact.startsWith("fencegate-")) {
                final String notice = notices.stream()
                        .filter(line -> line.contains(":" + artifact + ":" + version + " | "))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("no licence: " + jar));
                assertTrue(hasText(artifact, notice.split(" \\| ")[1]), () -> "no text of a licence: " + notice);
            }
        }
    }

    @Test
    @Tag("full")
    void itStartsFromAnywhereAndLeavesWhatItPrintsAlone() throws Exception {
        final Path link = Files.createSymbolicLink(directory.resolve("some where/fg"), home.resolve("bin/fencegate"));

        final List<String> first = shell.run("./fg --help 2>errors", TIMEOUT_SECONDS);
        final Path classData = classData();
        final List<String> second = shell.run("./fg --help 2>>errors", TIMEOUT_SECONDS);

        assertTrue(first.get(0).startsWith("Usage: fencegate "), first.toString());
        assertEquals(first, second);
        assertTrue(Files.size(classData) > 1_000_000, classData.toString());
        assertTrue(
                shell.run("FENCEGATE_JVM_ARGS=-Xlog:class+load ./fg --help", TIMEOUT_SECONDS).stream()
                        .anyMatch(line -> line.contains("io.fencegate.app.Fencegate source: shared objects file")),
                "class data is used");

        // Cut: a JVM would crash over it. A jar that is not the same: another key. Nowhere to keep it.
        Files.delete(classData);
        Files.write(classData, new byte[100]);
        assertEquals(first, shell.run("./fg --help 2>>errors", TIMEOUT_SECONDS));
        awaitClassData();
        Files.setLastModifiedTime(home.resolve("lib/build.sha256"), FileTime.from(Instant.now()));
        assertEquals(first, shell.run("FENCEGATE_CACHE= ./fg --help 2>>errors", TIMEOUT_SECONDS));
        assertEquals(first, shell.run("FENCEGATE_CACHE=/proc/none ./fg --help 2>>errors", TIMEOUT_SECONDS));
        assertEquals("", Files.readString(link.resolveSibling("errors")));
    }

    @Test
    void whatItDoesNotCarryItSays() throws Exception {
        final List<String> said =
                shell.run("'" + home.resolve("bin/fencegate") + "' bench 2>&1 || echo $?", TIMEOUT_SECONDS);

        assertEquals(2, said.size(), said.toString());
        assertTrue(said.get(0).contains("bench is not included in the distribution"), said.toString());
        assertEquals("2", said.get(1));
    }

    private Path cache() {
        return directory.resolve("a cache");
    }

    private void awaitClassData() {
        Await.slowlyUntil(
                () -> cache().toFile().list((parent, name) -> name.endsWith(".draft")).length == 0,
                () -> "the class data is not complete");
    }

    private Path classData() throws IOException {
        awaitClassData();
        try (Stream<Path> files = Files.list(cache())) {
            final List<Path> all = files.toList();
            assertEquals(1, all.size(), all.toString());
            return all.get(0);
        }
    }

    private List<Path> libraries() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("lib"))) {
            final List<Path> jars =
                    files.filter(file -> file.toString().endsWith(".jar")).toList();
            assertFalse(jars.isEmpty());
            return jars;
        }
    }

    /** The text of at least one licence of a library is there; texts that name their authors are one a library. */
    private boolean hasText(final String artifact, final String licences) {
        for (final String licence : licences.split(", ")) {
            if (licence.equals("Apache-2.0") || Files.isRegularFile(home.resolve("licences/" + licence + ".txt"))) {
                return true;
            }
            if (Files.isRegularFile(home.resolve("licences/" + licence + "-" + artifact + ".txt"))) {
                return true;
            }
        }
        return false;
    }
}
