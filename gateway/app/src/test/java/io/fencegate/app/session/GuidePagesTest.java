package io.fencegate.app.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands on these pages print what the pages show. */
@Tag("system")
@Tag("full")
@Timeout(180)
class GuidePagesTest {
    private static final Path DOCS = Path.of(System.getProperty("root.directory"), "docs");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "develop/external-tokens.md",
                "develop/logs.md",
                "operate/capacity.md",
                "develop/other-storage.md"
            })
    void thePageShowsWhatHappens(final String page) throws Exception {
        // The shell that lock starts has to find the test's directory too.
        final String text = Files.readString(DOCS.resolve(page))
                .replace("~/.local/state", directory.toString())
                .replace(
                        "/mnt/shared/store",
                        Files.createDirectory(directory.resolve("shared")).toString());
        final List<Page.Step> steps = new Page(text).steps();
        try (PageInterpreter shell = new PageInterpreter(directory)) {
            for (final Page.Step step : steps) {
                final List<String> printed = Prints.lasting(shell.run(step.command()));
                final boolean isRefusal = step.printed().stream().anyMatch(line -> line.startsWith("fencegate: "));

                assertTrue(Prints.match(step.printed(), printed), () -> "$ " + step.command() + "\n" + printed);
                assertEquals(isRefusal ? "1\n" : "0\n", shell.run("echo $?"), step.command());
            }
            assertEquals(0, shell.interrupt(steps.get(0).command()));
        }
    }
}
