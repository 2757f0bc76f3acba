package io.fencegate.assembly.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.cert.Certificate;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which classes are loaded ahead of a failover. */
class LeaderClassesTest {
    private static final AtomicBoolean IS_INITIALISED = new AtomicBoolean();

    @TempDir
    private Path directory;

    private static final class Listed {
        static {
            IS_INITIALISED.set(true);
        }
    }

    @Test
    void loadsTheMatchingClassesWithoutInitialisingThem() throws IOException {
        final Path jar = directory.resolve("classes.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("io/fencegate/assembly/role/"));
            out.putNextEntry(new JarEntry(Listed.class.getName().replace('.', '/') + ".class"));
            out.putNextEntry(new JarEntry("io/fencegate/assembly/other/Missing.class"));
        }

        assertEquals(List.of(Listed.class.getName()), LeaderClasses.load(sourceOf(jar), ".*/role/.*"));
        assertFalse(IS_INITIALISED.get());
    }

    @Test
    void aDirectoryOfClassesIsSkipped() throws IOException {
        assertEquals(List.of(), LeaderClasses.load(sourceOf(directory), ".*"));
    }

    private static CodeSource sourceOf(final Path path) throws IOException {
        return new CodeSource(path.toUri().toURL(), (Certificate[]) null);
    }
}
