package io.fencegate.testkit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the manual's Java snippets equal to the example sources, which CI compiles. */
class SnippetsTest {
    private static final Path ROOT = Path.of(System.getProperty("root.directory"));
    private static final Pattern SNIPPET = Pattern.compile("```java\\n(.*?)```", Pattern.DOTALL);

    @ParameterizedTest
    @ValueSource(
            strings = {"README.md", "docs/start/first-project.md", "docs/develop/locks.md", "docs/develop/logs.md"})
    void everySnippetComesFromAnExample(final String page) throws IOException {
        final StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs/examples/src"))) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(Files.readString(file).replaceAll("\\s", ""));
            }
        }
        final List<String> snippets = SNIPPET.matcher(Files.readString(ROOT.resolve(page)))
                .results()
                .map(match -> match.group(1))
                .toList();
        assertFalse(snippets.isEmpty());
        for (final String snippet : snippets) {
            assertTrue(sources.indexOf(snippet.replaceAll("\\s", "")) >= 0, snippet);
        }
    }
}
