package io.fencegate.app.demo;

import io.fencegate.app.process.LineMessage;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.app.process.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The demo without fencing: the leases are granted correctly, and the file is still corrupted.
 *
 * <p>Not thread-safe.
 */
final class UnfencedScenario {
    private final LocalDeployment deployment;
    private final DemoReport report;

    UnfencedScenario(final LocalDeployment deployment, final DemoReport report) {
        this.deployment = deployment;
        this.report = report;
    }

    void run() {
        report.title("The same two clients and lock service, but with storage that does not check tokens.");
        final ServerProcess up = deployment.startServer("up", "up");
        final Path file = deployment.directory().resolve(ScenarioSteps.RESOURCE + ".txt");
        report.step("storage", "is a shared file, which accepts every write");
        final ScenarioSteps steps = new ScenarioSteps(deployment, report, up, up);
        steps.startClients(file.toString());
        steps.runFirstHolder();
        steps.runSecondHolder();
        final LineMessage late = steps.resumeFirstHolder();
        report.step("storage", "accepts A's late write at offset " + late.text("offset"));

        report.blankLine();
        report.step("file", "now contains:");
        final List<String> lines = lines(file);
        report.show(lines);
        final List<String> lost = steps.acknowledged().stream()
                .filter(line -> !lines.contains(line))
                .toList();
        report.step("file", "acknowledged but lost: " + lost);
        report.blankLine();
        report.check(
                "the file is corrupt: A's late write overwrote an acknowledged line from B",
                late.type().equals("accepted") && lost.equals(List.of("line 1 by B")));
    }

    private static List<String> lines(final Path file) {
        try {
            return Files.readAllLines(file).stream().map(String::stripTrailing).toList();
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
