package io.fencegate.benchmarks.epsilon;

import io.fencegate.app.Fencegate;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.assembly.config.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * A gateway process that never collects garbage, and a media driver process, with default settings. The gateway has
 * this JVM's flags, except for those of memory and collector. Both end with this process. One thread.
 */
final class EpsilonGateway implements AutoCloseable {
    /** Heap of the gateway, in MiB. */
    static final int HEAP_MIB = 128;

    private static final int HEAP_STEPS = 1280;
    private static final long ENDED_TIMEOUT_MS = 60_000;
    private static final String OUT_OF_MEMORY = "OutOfMemoryError";

    private final HeapLog heap;
    private final LocalDeployment deployment;
    private final ServerProcess driver;
    private final ServerProcess gateway;

    /** Starts both in an empty directory, and waits until they are ready. */
    EpsilonGateway(final Path directory) {
        heap = new HeapLog(directory.resolve("heap.log"));
        deployment = LocalDeployment.open(directory, "");
        try {
            driver = deployment.startServer("driver", "driver");
            final List<String> main = List.of(
                    Fencegate.class.getName(),
                    "gateway",
                    "--floor",
                    "0",
                    "--set=seal.required=false",
                    "--attached",
                    "--dir",
                    directory.toString());
            gateway = deployment.awaitServer(deployment.launchWorker("gateway", flags(), main));
        } catch (final RuntimeException failed) {
            deployment.close();
            throw failed;
        }
    }

    private List<String> flags() {
        final List<String> flags = new ArrayList<>();
        for (final String flag : ChildProcess.flags()) {
            if (flag.startsWith("-D") || flag.startsWith("--")) {
                flags.add(flag);
            }
        }
        flags.addAll(List.of(
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:+UseEpsilonGC",
                "-Xms" + HEAP_MIB + "m",
                "-Xmx" + HEAP_MIB + "m",
                "-XX:+AlwaysPreTouch",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:EpsilonPrintHeapSteps=" + HEAP_STEPS,
                heap.flag()));
        return flags;
    }

    /** Directory of the media driver. */
    String aeronDirectory() {
        return driver.endpoint(Settings.CLIENT_AERON_DIRECTORY);
    }

    /** Channel of the gateway. */
    String channel() {
        return gateway.endpoint(Settings.CLIENT_GATEWAY_CHANNEL);
    }

    HeapLog heap() {
        return heap;
    }

    boolean isAlive() {
        return gateway.process().isAlive();
    }

    /** Returns the last output and the exit code of a gateway that has ended. */
    String lastOutput() {
        final StringBuilder words = new StringBuilder();
        try {
            while (true) {
                words.append(gateway.process().await(ENDED_TIMEOUT_MS)).append("; ");
            }
        } catch (final CommandException ended) {
            return words.append(ended.getMessage()).toString();
        }
    }

    /** Whether it ended because its heap was full. */
    static boolean isOutOfMemory(final String lastOutput) {
        return lastOutput.contains(OUT_OF_MEMORY);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(gateway.process(), deployment);
    }
}
