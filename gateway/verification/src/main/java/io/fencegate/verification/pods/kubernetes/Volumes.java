package io.fencegate.verification.pods.kubernetes;

import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.host.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Prepares volumes with the owners, modes and links that a kubelet gives them. Not thread-safe. */
final class Volumes {
    /** Stands for a pod without {@code fsGroup}. */
    static final int NO_GROUP = 0;

    private static final int SECRET_MODE_DEFAULT = 0644;
    private static final int READABLE_BY_GROUP = 0440;

    private final Map<String, Manifest> secrets = new HashMap<>();
    private final Map<String, Disk> claims = new HashMap<>();
    private final Path root;

    Volumes(final Path root) {
        this.root = root;
    }

    void addSecret(final Manifest secret) {
        secrets.put(secret.text("metadata.name"), secret);
    }

    /** Returns one value of a Secret. */
    byte[] secret(final String name, final String key) {
        final String encoded = dataOf(name).get(key);
        if (encoded == null) {
            throw Checks.violation("the Secret " + name + " lacks the key " + key);
        }
        return Base64.getDecoder().decode(encoded);
    }

    /** Returns the directory of a persistent volume, which is like a new ext4 at first. */
    Path claim(final String name, final int fsGroup) {
        final String directory = claims.computeIfAbsent(name, missing -> format(root.resolve(name)))
                .root()
                .toString();
        if (fsGroup != NO_GROUP) {
            final String first = directory + "/lost+found";
            Shell.run("sh", "-ec", "chgrp " + fsGroup + " \"$@\"; chmod g+rwxs \"$@\"", "sh", directory, first);
        }
        return Path.of(directory);
    }

    /** Deletes a persistent volume that no pod uses. */
    void deleteClaim(final String name) {
        Shell.run("umount", "--lazy", claims.remove(name).root().toString());
    }

    /** Creates a volume of a pod's spec in a new directory, and returns what the containers mount. */
    Path create(final Manifest volume, final Path directory, final int fsGroup) {
        volume.requireOnly("a volume", "name", "emptyDir", "secret");
        try {
            Files.createDirectories(directory);
            int mode = 0777;
            if (volume.has("secret")) {
                project(volume.get("secret"), directory, fsGroup);
                mode = 01777;
            } else if (volume.has("emptyDir.medium")) {
                // The kernel reads Mi and Gi as M and G.
                final String size = volume.text("emptyDir.sizeLimit").replace("i", "");
                Shell.run("mount", "-t", "tmpfs", "-o", "size=" + size, "memory", directory.toString());
                mode = 01777;
            }
            own(directory, fsGroup, fsGroup == NO_GROUP ? mode : mode | 02000);
            return directory;
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Each key is a link into {@code ..data}, which is a link to the current version. */
    private void project(final Manifest source, final Path directory, final int fsGroup) throws IOException {
        final String name = source.text("secretName");
        final Map<String, String> keysByPath = new LinkedHashMap<>();
        source.list("items").forEach(item -> keysByPath.put(item.text("path"), item.text("key")));
        if (keysByPath.isEmpty()) {
            dataOf(name).keySet().forEach(key -> keysByPath.put(key, key));
        }
        final int mode =
                source.number("defaultMode", SECRET_MODE_DEFAULT) | (fsGroup == NO_GROUP ? 0 : READABLE_BY_GROUP);
        final Path version = Files.createDirectory(directory.resolve("..version1"));
        own(version, fsGroup, 0755);
        Files.createSymbolicLink(directory.resolve("..data"), version.getFileName());
        for (final Map.Entry<String, String> item : keysByPath.entrySet()) {
            own(Files.write(version.resolve(item.getKey()), secret(name, item.getValue())), fsGroup, mode);
            Files.createSymbolicLink(directory.resolve(item.getKey()), Path.of("..data", item.getKey()));
        }
    }

    private Map<String, String> dataOf(final String name) {
        if (!secrets.containsKey(name)) {
            throw Checks.violation("there is no Secret " + name + ", only " + secrets.keySet());
        }
        return secrets.get(name).map("data");
    }

    private static Disk format(final Path directory) {
        final Disk disk = new Disk(directory);
        Shell.run("chmod", "755", directory.toString());
        Shell.run("mkdir", "-m", "700", directory.resolve("lost+found").toString());
        return disk;
    }

    private static void own(final Path file, final int group, final int mode) throws IOException {
        Files.setAttribute(file, "unix:gid", group);
        Files.setAttribute(file, "unix:mode", mode);
    }
}
