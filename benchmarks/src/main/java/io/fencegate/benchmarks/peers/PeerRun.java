package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.run.Run;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures one running peer in one durability class, in turns with Fencegate. One thread.
 *
 * @param run of the rig
 * @param size how much is measured
 * @param system the peer
 * @param durability the class
 * @param peer its server and clients
 * @param ours one for each profile
 */
record PeerRun(
        Run run, PeersSize size, PeerSystem system, DurabilityClass durability, MeasuredSystem peer, List<Deployment> ours) {
    /** Measures. @param lines takes each line that there is until the run is stopped, or the peer breaks */
    void measure(final Consumer<PeerLine> lines) throws Exception {
        for (final int writers : size.writers()) {
            if (!run.isStopped()) {
                callAll("open " + writers + " " + size.length());
                callAll("prove");
                final List<PeerLine> measured = new ArrayList<>();
                for (final int rate : size.rates()) {
                    measured.add(line(new Workload(false, durability, writers, rate)));
                }
                callAll("fence");
                measured.forEach(lines);
            }
        }
        if (system.lock() != null && !run.isStopped()) {
            callAll("contend");
            final PeerLine line = line(new Workload(true, durability, 1, 0));
            callAll("contend");
            lines.accept(line);
        }
    }

    private List<MeasuredSystem> subjects() {
        return Stream.concat(Stream.of(peer), ours.stream().flatMap(one -> one.subjects().stream()))
                .toList();
    }

    private void callAll(final String command) throws IOException {
        for (final MeasuredSystem subject : subjects()) {
            subject.load().call(command);
        }
    }

    private PeerLine line(final Workload workload) throws Exception {
        run.reportProgress(system.title() + ", " + (workload.isLock() ? "lock, " : "") + workload);
        final List<MeasuredSystem> subjects = subjects();
        final List<List<Sample>> samples = new Rounds(size.warmups(), size.rounds(), size.blockNs(), run::isStopped)
                .run(subjects.stream()
                        .<Rounds.Turn>map(subject -> durationNs -> alone(subject, workload, durationNs))
                        .toList());
        final List<PeerLine.Series> series = new ArrayList<>();
        for (int i = 0; i < subjects.size(); i++) {
            series.add(new PeerLine.Series(subjects.get(i).name(), samples.get(i)));
            series.get(i).keep(run.results(), system.name(), workload);
        }
        return new PeerLine(
                peer.load().call("version"),
                workload.isLock() ? system.lock() : system.writes().get(durability),
                system.unlike(),
                workload,
                series.get(0),
                series.subList(1, series.size()),
                size.rounds());
    }

    private Sample alone(final MeasuredSystem subject, final Workload workload, final long durationNs) throws Exception {
        setOthersRunning(subject, false);
        try {
            return subject.measure(workload.isLock() ? "lock" : "write", durationNs, workload.rate());
        } finally {
            setOthersRunning(subject, true);
        }
    }

    private void setOthersRunning(final MeasuredSystem measured, final boolean isRunning) throws Exception {
        for (final Deployment deployment : ours) {
            if (!deployment.subjects().contains(measured)) {
                deployment.server().setRunning(isRunning);
            }
        }
    }
}
