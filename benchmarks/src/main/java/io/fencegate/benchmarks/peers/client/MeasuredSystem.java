package io.fencegate.benchmarks.peers.client;

import io.fencegate.benchmarks.driver.Block;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * A server and the processes of its clients: a peer, or Fencegate with one profile and transport. One thread.
 *
 * @param name in reports
 * @param servers its processes
 * @param loads the clients, which are loaded at the same time
 */
public record MeasuredSystem(String name, List<ProcessHandle> servers, List<LoadProcess> loads) {
    /** Returns the first process of the clients. */
    public LoadProcess load() {
        return loads.get(0);
    }

    /**
     * One block, and the CPU time that was used meanwhile.
     *
     * @param block the latencies
     * @param serverCores CPU time of the server and its child processes, divided by the elapsed time
     * @param clientCores the same for the clients
     */
    public record Sample(Block block, double serverCores, double clientCores) {
        /** Describes the mean CPU use of a system's samples. A mean, because the kernel counts in ticks of 10 ms. */
        public static String cpuNote(final String system, final List<Sample> samples) {
            return "CPU of " + system + ": server " + percent(samples, Sample::serverCores) + " %, clients "
                    + percent(samples, Sample::clientCores) + " %";
        }

        private static long percent(final List<Sample> samples, final ToDoubleFunction<Sample> cores) {
            return Math.round(
                    100 * samples.stream().mapToDouble(cores).average().orElse(0));
        }
    }

    /** Returns the processes of its servers and clients. */
    public List<ProcessHandle> processes() {
        return Stream.concat(servers.stream(), loads.stream().map(LoadProcess::handle))
                .toList();
    }

    /**
     * Measures one block.
     *
     * @param command one that responds with a block, such as {@code write}
     * @param durationNs its length, to the millisecond
     * @param rate writes per second of each writer, or 0 for back to back; for {@code pipeline}, the window
     */
    public Sample measure(final String command, final long durationNs, final int rate) throws IOException {
        final List<ProcessHandle> family = servers.stream()
                .flatMap(server -> Stream.concat(Stream.of(server), server.descendants()))
                .toList();
        final List<ProcessHandle> clients =
                loads.stream().map(LoadProcess::handle).toList();
        final long beganNs = System.nanoTime();
        final long serverNs = cpuNs(family);
        final long clientNs = cpuNs(clients);
        final Block block = LoadProcess.block(loads, command, durationNs, rate);
        final double elapsedNs = System.nanoTime() - beganNs;
        return new Sample(
                block, Math.max(0, cpuNs(family) - serverNs) / elapsedNs, (cpuNs(clients) - clientNs) / elapsedNs);
    }

    /** Returns the CPU time that processes have used so far. */
    public static long cpuNs(final List<ProcessHandle> processes) {
        return processes.stream()
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .mapToLong(Duration::toNanos)
                .sum();
    }
}
