package io.fencegate.verification.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The image that {@code build-image} writes, unpacked as a container engine would. */
public final class Image {
    /** The checkout. */
    public static final Path ROOT = Path.of(System.getProperty("root.directory"));

    /** The distribution's directory {@code container/}. */
    public static final Path SOURCES = ROOT.resolve("gateway/app/src/main/distribution/container");

    private static final Pattern DESCRIPTOR =
            Pattern.compile("\"digest\":\"sha256:(\\p{XDigit}{64})\",\"size\":(\\d+)");
    private static final Pattern STRING = Pattern.compile("\"([^\"]*)\"");

    private final Path directory;
    private final String config;

    private Image(final Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        final Path layout = Files.createDirectory(directory.resolve("layout"));
        untar(archive(), layout);
        final List<Path> blobs = blobs(blobs(layout.resolve("index.json")).get(0));
        config = Files.readString(blobs.get(0));
        final List<Path> layers = blobs.subList(1, blobs.size());
        assertEquals(
                config("diff_ids"),
                layers.stream().map(layer -> "sha256:" + layer.getFileName()).toList());
        Files.createDirectory(rootfs());
        for (final Path layer : layers) {
            untar(layer, rootfs());
        }
    }

    /** Skips the test unless this host can build the image and run containers. */
    public static void assumeSupported(final Path directory) throws IOException, InterruptedException {
        Program.assumeInstalled("dpkg-query", "openssl", "unshare", "nsenter", "setpriv", "ip");
        assumeTrue(Files.isDirectory(ROOT.resolve("gateway/app/target/lib")), "gateway/app is not packaged");
        final Program probe = Program.start(
                directory, "unshare", "--mount", "--pid", "--net", "--fork", "mount", "-t", "proc", "proc", "/proc");
        assumeTrue(probe.exitCode() == 0, "cannot create namespaces, which needs root: " + probe.err());
    }

    /** Builds this checkout's image with this JDK in a new directory, and unpacks it there. */
    public static Image build(final Path directory) throws IOException, InterruptedException {
        return build(directory, ROOT);
    }

    /** Like {@link #build(Path)}, from an unpacked distribution or another built checkout. */
    public static Image build(final Path directory, final Path from) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        Program.start(
                        directory,
                        SOURCES.resolve("build-image").toString(),
                        "--from=" + from,
                        "--jdk=" + System.getProperty("java.home"),
                        directory.resolve("image.tar").toString())
                .succeed();
        return new Image(directory);
    }

    public Path archive() {
        return directory.resolve("image.tar");
    }

    public Path rootfs() {
        return directory.resolve("rootfs");
    }

    /** Returns the string or the strings of a field in the image's configuration, such as {@code Env}. */
    public List<String> config(final String field) {
        final Matcher value =
                Pattern.compile('"' + field + "\":(\\[[^]]*]|\"[^\"]*\")").matcher(config);
        assertTrue(value.find(), () -> "no " + field + " in " + config);
        return STRING.matcher(value.group(1))
                .results()
                .map(string -> string.group(1))
                .toList();
    }

    /** Returns a new container of this image, which has not started. */
    public Container container() {
        return new Container(this, directory);
    }

    /** Returns the blobs that a JSON file refers to, in order, after checking their sizes and digests. */
    private List<Path> blobs(final Path json) throws IOException, InterruptedException {
        final List<Path> blobs = new ArrayList<>();
        for (final MatchResult descriptor :
                DESCRIPTOR.matcher(Files.readString(json)).results().toList()) {
            final Path blob = directory.resolve("layout/blobs/sha256").resolve(descriptor.group(1));
            assertEquals(Long.parseLong(descriptor.group(2)), Files.size(blob));
            assertEquals(
                    descriptor.group(1),
                    Program.start(directory, "sha256sum", blob.toString())
                            .succeed()
                            .split(" ")[0]);
            blobs.add(blob);
        }
        return blobs;
    }

    private void untar(final Path archive, final Path target) throws IOException, InterruptedException {
        Program.start(directory, "tar", "--numeric-owner", "-xpf", archive.toString(), "-C", target.toString())
                .succeed();
    }
}
