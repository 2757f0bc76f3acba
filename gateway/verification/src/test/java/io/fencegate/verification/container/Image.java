package io.fencegate.verification.container;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** This checkout's {@link OciImage}, and its containers. */
public final class Image {
    /** The checkout. */
    public static final Path ROOT = Path.of(System.getProperty("root.directory"));

    /** The distribution's directory {@code container/}. */
    public static final Path SOURCES = ROOT.resolve(OciImage.SOURCES);

    private final Path directory;
    private final OciImage image;

    private Image(final Path directory, final OciImage image) {
        this.directory = directory;
        this.image = image;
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
    public static Image build(final Path directory) {
        return build(directory, ROOT);
    }

    /** Like {@link #build(Path)}, from an unpacked distribution or another built checkout. */
    public static Image build(final Path directory, final Path from) {
        return new Image(directory, OciImage.build(ROOT, from, directory));
    }

    public Path archive() {
        return image.archive();
    }

    public Path rootfs() {
        return image.rootfs();
    }

    /** Returns the string or the strings of a field in the image's configuration, such as {@code Env}. */
    public List<String> config(final String field) {
        return image.config(field);
    }

    /** Returns a new container of this image, which has not started. */
    public Container container() {
        return new Container(new ContainerLaunch(image), directory);
    }
}
