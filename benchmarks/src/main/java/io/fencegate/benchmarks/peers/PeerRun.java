package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Run;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures one running peer in one durability class, in turns with Fencegate. One thread.
 *
 * @param measured the peer, followed by each profile and transport of Fencegate
 * @param servers Fencegate's, one for each profile
 */
record PeerRun(
        Run run,
        PeersSize size,
        PeerSystem system,
        DurabilityClass durability,
        List<MeasuredSystem> measured,
        List<FencegateServer> servers) {
    /** Reports each line that is measured until the run is stopped or the peer fails. */
    void measure(final Consumer<PeerLine> lines) throws Exception {
        for (final int writers : size.writers()) {
            if (!run.isStopped()) {
                callAll("open " + writers + " " + size.length());
                callAll("prove");
                final List<PeerLine> unproven = new ArrayList<>();
                for (final int rate : size.rates()) {
                    unproven.add(line(new Workload(false, durability, writers, rate)));
                }
                callAll("fence");
                unproven.forEach(lines);
            }
        }
        if (system.lock() != null && !run.isStopped()) {
            callAll("contend");
            final PeerLine line = line(new Workload(true, durability, 1, 0));
            callAll("contend");
            lines.accept(line);
        }
    }

    private void callAll(final String command) throws IOException {
        for (final MeasuredSystem subject : measured) {
            subject.load().call(command);
        }
    }

    private PeerLine line(final Workload workload) throws Exception {
        run.reportProgress(system.title() + ", " + (workload.isLock() ? "lock, " : "") + workload);
        final List<PeerLine.Series> series =
                PeerLine.measure(run, size, system.name(), workload, measured, subject -> alone(subject, workload));
        return new PeerLine(
                measured.get(0).load().call("version"),
                workload.isLock() ? system.lock() : system.writes().get(durability),
                system.unlike(),
                workload,
                series.get(0),
                series.subList(1, series.size()),
                size.rounds());
    }

    private Sample alone(final MeasuredSystem subject, final Workload workload) throws Exception {
        setOthersRunning(subject, false);
        try {
            return workload.measure(subject, size.blockNs());
        } finally {
            setOthersRunning(subject, true);
        }
    }

    private void setOthersRunning(final MeasuredSystem subject, final boolean isRunning) throws Exception {
        for (final FencegateServer server : servers) {
            if (!subject.servers().contains(server.handle())) {
                server.setRunning(isRunning);
            }
        }
    }
}
