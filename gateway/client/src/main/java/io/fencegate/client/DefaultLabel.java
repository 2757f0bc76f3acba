package io.fencegate.client;

import io.fencegate.core.access.HolderIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** The label of a client that chose none: {@code host:pid}. Finding the host name never involves DNS. */
final class DefaultLabel {
    static final String VALUE = of(hostName(), ProcessHandle.current().pid());

    private DefaultLabel() {}

    /** Drops control characters from the host name, and truncates it so that the pid always fits. */
    static String of(final String host, final long pid) {
        final String suffix = ":" + pid;
        final StringBuilder kept = new StringBuilder();
        host.codePoints()
                .mapToObj(Character::toString)
                .filter(HolderIdentity::isLabel)
                .takeWhile(next -> HolderIdentity.isLabel(kept + next + suffix))
                .forEachOrdered(kept::append);
        return kept + suffix;
    }

    private static String hostName() {
        return Stream.of(
                        read("/proc/sys/kernel/hostname"),
                        System.getenv("HOSTNAME"),
                        System.getenv("COMPUTERNAME"),
                        read("/etc/hostname"))
                .filter(Objects::nonNull)
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("localhost");
    }

    private static String read(final String file) {
        try {
            return Files.readString(Path.of(file));
        } catch (final IOException unreadable) {
            return null;
        }
    }
}
