package io.fencegate.verification.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The javadoc of each shipped package agrees with the page on stability. */
class StabilityTest {
    private static final Path ROOT = Path.of(System.getProperty("root.directory"));
    private static final Pattern SHIPPED = Pattern.compile(
            "(?:codecs|journal|tuning|gateway/(?!verification|harness|testsupport)[\\w/]+)/src/main/java/io/fencegate/.+\\.java");

    @Test
    void everyPackageIsInternalUnlessThePageListsIt() throws IOException {
        final Set<String> stable = new TreeSet<>();
        for (final Path directory : packages()) {
            final Path info = directory.resolve("package-info.java");
            final String javadoc = Files.exists(info) ? Files.readString(info) : "";
            if (javadoc.contains("Public API")) {
                stable.add(
                        directory.toString().replaceAll(".*/io/fencegate/", "").replace('/', '.'));
            } else {
                assertTrue(javadoc.contains("Internal"), () -> "neither Public API nor Internal: " + info);
            }
        }
        assertEquals(listed(), stable);
    }

    private static Set<String> listed() throws IOException {
        final String page = Files.readString(ROOT.resolve("docs/reference/stability.md"));
        final String table = page.split("\\| Use \\| Packages \\|")[1].split("\n\n")[0];
        return new TreeSet<>(Pattern.compile("`([a-z.]+)`")
                .matcher(table)
                .results()
                .map(name -> name.group(1))
                .toList());
    }

    private static List<Path> packages() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.filter(file ->
                            SHIPPED.matcher(ROOT.relativize(file).toString()).matches())
                    .map(Path::getParent)
                    .distinct()
                    .toList();
        }
    }
}
