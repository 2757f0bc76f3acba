package io.fencegate.assembly.role;

import io.fencegate.codecs.WireLimits;
import io.fencegate.replica.GatewayMember;
import io.fencegate.storage.GatewayConfig;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * Loads and verifies the classes that a gateway member first uses as the leader. Otherwise that happens during its first
 * failover, while all writes wait. It initialises none of them.
 */
final class LeaderClasses {
    /** A class of each jar, and the pattern of its entries to load. */
    private static final Map<Class<?>, String> ENTRIES = Map.of(
            GatewayMember.class, ".*/replica/(log|service|state)/.*",
            GatewayConfig.class, ".*/storage/(flow|line|session)/.*",
            WireLimits.class, ".*/codecs/wire/.*");

    private LeaderClasses() {}

    /** Loads them on a thread that nothing waits for. */
    static void loadInBackground() {
        final Thread thread = new Thread(
                () -> ENTRIES.forEach(
                        (anchor, pattern) -> load(anchor.getProtectionDomain().getCodeSource(), pattern)),
                "gw-class-loader");
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the names of the classes that it has loaded. */
    static List<String> load(final CodeSource jar, final String pattern) {
        try (JarFile entries = new JarFile(new File(jar.getLocation().toURI()))) {
            final List<String> names = entries.stream()
                    .map(JarEntry::getName)
                    .filter(entry -> entry.endsWith(".class") && entry.matches(pattern))
                    .map(entry -> entry.substring(0, entry.lastIndexOf('.')).replace('/', '.'))
                    .toList();
            for (final String name : names) {
                // Reflection links the class, which verifies it.
                Class.forName(name, false, LeaderClasses.class.getClassLoader()).getConstructors();
            }
            return names;
        } catch (final IOException | URISyntaxException | ClassNotFoundException | RuntimeException notAJar) {
            // The classes are then loaded at their first use.
            return List.of();
        }
    }
}
