package io.fencegate.verification.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs that were written and compiled against the released classes still compile and link. */
class ReleasedApiTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "released/api.jar, io.fencegate.client.error.WaitCancelledException",
        "released/ba6cda11/api.jar, io.fencegate.core.grant.Token",
        "released/e52a50a0/api.jar, io.fencegate.client.error.WaitCancelledException",
        "released/1da1b4e5/api.jar, io.fencegate.client.error.WaitCancelledException"
    })
    void onlyAClassThatIsLeftOutOnPurposeIsIncompatible(final File released, final String leftOut) throws IOException {
        final JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        // Annotations do not affect linking, and comparing them would need all of Spring Boot.
        options.setNoAnnotations(true);
        options.getClassPathEntries()
                .addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));

        final List<JApiClass> broken = new JarArchiveComparator(options)
                        .compare(
                                new JApiCmpArchive(released, "released"),
                                new JApiCmpArchive(current(released, leftOut), "current"))
                        .stream()
                        .filter(ReleasedApiTest::isBroken)
                        .toList();

        assertEquals(
                List.of(leftOut),
                broken.stream().map(JApiClass::getFullyQualifiedName).toList(),
                () -> report(broken));
    }

    /** japicmp counts the removal of a constructor with generic parameters even if no program could call it. */
    private static boolean isBroken(final JApiClass type) {
        type.getConstructors()
                .removeIf(constructor -> constructor
                        .getAccessModifier()
                        .getOldModifier()
                        .filter(access ->
                                access == AccessModifier.PACKAGE_PROTECTED || access == AccessModifier.PRIVATE)
                        .isPresent());
        return !type.isBinaryCompatible() || !type.isSourceCompatible();
    }

    /** Today's version of each released class, whichever module it is in. */
    private File current(final File api, final String leftOut) throws IOException {
        final Path jar = directory.resolve("current.jar");
        try (JarFile released = new JarFile(api);
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (final JarEntry entry : Collections.list(released.entries())) {
                try (InputStream in = getClass().getResourceAsStream("/" + entry.getName())) {
                    if (in != null && !entry.getName().equals(leftOut.replace('.', '/') + ".class")) {
                        out.putNextEntry(new JarEntry(entry.getName()));
                        in.transferTo(out);
                    }
                }
            }
        }
        return jar.toFile();
    }

    private static String report(final List<JApiClass> broken) {
        final Options options = Options.newDefault();
        options.setOutputOnlyModifications(true);
        return new StdoutOutputGenerator(options, new ArrayList<>(broken)).generate();
    }
}
