package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.peers.WarmUp;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Build;
import io.fencegate.benchmarks.testbed.Testbed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Warms up the running systems of one job, and measures them in turns. One thread.
 *
 * @param run of the benchmark
 * @param size how much is measured
 * @param job what the clients do
 * @param servers Fencegate's, one of each build
 * @param subjects Fencegate's and the peers'
 */
record JobRun(Run run, JobsSize size, Job job, List<FencegateServer> servers, List<MeasuredSystem> subjects) {
    /**
     * What one start of a system yielded.
     *
     * @param name of the system
     * @param version of its server
     * @param warmUp how it was warmed up
     * @param samples one of each round
     */
    record Result(String name, String version, WarmUp warmUp, List<Sample> samples) {}

    /** Starts processes that use Fencegate's server through the thread-safe API. */
    static MeasuredSystem startClients(
            final Testbed testbed,
            final Build build,
            final FencegateServer server,
            final Transport transport,
            final int processes)
            throws IOException {
        final String url = transport == Transport.IPC ? server.localUrl() : server.url(transport);
        return testbed.startClients(build, server, url, processes);
    }

    /** Returns one result for each system. It has fewer samples if the run was stopped. */
    List<Result> measure() throws Exception {
        final List<String> versions = new ArrayList<>();
        for (final MeasuredSystem subject : subjects) {
            versions.add(subject.load().call("version"));
            for (final LoadProcess process : subject.loads()) {
                process.call(job.load().setUp(size.blocks().length()));
            }
        }
        final List<WarmUp> warmUps = WarmUp.inTurns(subjects, size.warmUpMaxOf(job), run::isStopped, this::block);
        final List<List<Sample>> samples =
                run.rounds(0, size.blocks().rounds()).run(subjects, subject -> block(subject, size.blockNsOf(job)));
        final List<Result> results = new ArrayList<>();
        for (int i = 0; i < subjects.size(); i++) {
            subjects.get(i).load().call(job.load().proof());
            results.add(new Result(subjects.get(i).name(), versions.get(i), warmUps.get(i), samples.get(i)));
        }
        return results;
    }

    private Sample block(final MeasuredSystem subject, final long durationNs) throws Exception {
        final JobLoad load = job.load();
        Callable<Sample> block = () -> subject.measure(load.command(), durationNs, load.argument());
        for (final FencegateServer server : servers) {
            if (!subject.servers().contains(server.handle()) && (server.spins() || job.suspendsIdleServer())) {
                final Callable<Sample> inner = block;
                block = () -> server.whileSuspended(inner);
            }
        }
        return block.call();
    }
}
