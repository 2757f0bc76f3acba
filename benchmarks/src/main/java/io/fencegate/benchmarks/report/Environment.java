package io.fencegate.benchmarks.report;

import io.fencegate.app.output.Json;
import io.fencegate.benchmarks.run.ProgramOutput;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The machine, JVM and sources of a run. Immutable.
 *
 * @param processor the model of the first core
 * @param cores that this process may use
 * @param kernel its name and release
 * @param jdk its name and version
 * @param flags of this JVM, except for the path of the checkout
 * @param commit of the sources, with {@code +changes} if they differ from it
 * @param load the one-minute load average when the run began; negative if unknown
 */
public record Environment(
        String processor, int cores, String kernel, String jdk, List<String> flags, String commit, double load) {
    private static final String UNKNOWN = "unknown";
    private static final String HOME = "fencegate.home";

    /** Returns the current environment. */
    public static Environment look() {
        return new Environment(
                processorModel(),
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("os.name") + " " + System.getProperty("os.version"),
                System.getProperty("java.vm.name") + " " + Runtime.version(),
                ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                        .filter(flag -> !flag.startsWith("-D" + HOME + "="))
                        .toList(),
                commitOf(System.getProperty(HOME, ".")),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    public ObjectNode toJson() {
        return Json.object()
                .put("processor", processor)
                .put("cores", cores)
                .put("kernel", kernel)
                .put("jdk", jdk)
                .set("flags", Json.strings(flags))
                .put("commit", commit)
                .put("load", load);
    }

    private static String processorModel() {
        try {
            return Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                    .filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse(UNKNOWN);
        } catch (final IOException ignored) {
            return UNKNOWN;
        }
    }

    private static String commitOf(final String directory) {
        final String commit = git(directory, "rev-parse", "--short=12", "HEAD");
        if (commit.isEmpty()) {
            return UNKNOWN;
        }
        return git(directory, "status", "--porcelain").isEmpty() ? commit : commit + "+changes";
    }

    private static String git(final String directory, final String... words) {
        final ProcessBuilder git =
                new ProcessBuilder("git", "-C", directory).redirectError(ProcessBuilder.Redirect.DISCARD);
        git.command().addAll(List.of(words));
        try {
            return ProgramOutput.of(git).checked("git");
        } catch (final IOException noGit) {
            return "";
        }
    }
}
