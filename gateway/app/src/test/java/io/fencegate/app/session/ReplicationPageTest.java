package io.fencegate.app.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.session.Page.Step;
import io.fencegate.testsupport.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the session in {@code docs/operate/separate-roles.md}, and then the page's other commands on the cluster that it leaves. */
@Tag("system")
@Tag("full")
@Timeout(300)
class ReplicationPageTest {
    private static final Path PAGE = Path.of(System.getProperty("root.directory"), "docs/operate/separate-roles.md");
    private static final String DIR = " ~/.local/state/fencegate";

    @TempDir
    private Path directory;

    @Test
    void aSingleGatewayBecomesThreeMembers() throws Exception {
        try (PageInterpreter shell = new PageInterpreter(directory)) {
            for (final Step step : new Page(Files.readString(PAGE)).steps()) {
                if (step.command().startsWith("fencegate journal import")) {
                    assertEquals(0, shell.interrupt("fencegate up --nodes 1"));
                }
                final List<String> printed = Prints.lasting(shell.run(step.command()));
                assertTrue(Prints.match(step.printed(), printed), () -> "$ " + step.command() + "\n" + printed);
                assertEquals("0\n", shell.run("echo $?"), () -> "$ " + step.command() + "\n" + printed);
            }

            final String digest = "fencegate journal digest" + DIR;
            Await.slowlyUntil(
                    () -> count(shell.run(digest), "positionFirst=1 positionLast=6 ") == 3, () -> "members lag");
            assertEquals(
                    1,
                    shell.run(digest)
                            .lines()
                            .map(line -> line.split(" ")[2])
                            .distinct()
                            .count());
            final String stat = shell.run("fencegate stat gateway --json");
            assertEquals(3, count(stat, "\"readiness\":\"READY\""), stat);
            assertEquals(1, count(stat, "\"nodeRole\":\"LEADER\""), stat);
            assertTrue(shell.run("fencegate audit --verify" + DIR).contains("intact"));
            assertEquals(3, count(shell.run("fencegate journal checkpoint" + DIR), "resources=1"));
            assertEquals(3, count(shell.run("fencegate journal retain --last 1g" + DIR), "positionFirst=1"));
            final String cut = shell.run("fencegate journal repair --cut-at 5" + DIR + "/gateway/node1");
            assertTrue(cut.contains("cannot truncate a member's journal"), cut);
            assertEquals(0, shell.interrupt("fencegate up --nodes 1 --gateways 3"));
        }
    }

    private static long count(final String printed, final String part) {
        return printed.lines().filter(line -> line.contains(part)).count();
    }
}
