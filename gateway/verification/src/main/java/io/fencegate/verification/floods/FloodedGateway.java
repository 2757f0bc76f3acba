package io.fencegate.verification.floods;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LineMessage;
import io.fencegate.app.process.WorkerProcess;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.harness.Paired;
import io.fencegate.storage.Threading;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.client.GrantIssuer;
import io.fencegate.verification.harness.deployment.GatewayHost;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.host.Installation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;

/**
 * A deployed gateway with its media driver, a hostile client and a good one, each but the last in a process of its own.
 *
 * <p>One thread, which writes as the good client.
 */
final class FloodedGateway implements AutoCloseable {
    /** A flood of new names fills this table within its time. */
    static final int FENCES_MAX = 1 << 16;

    private static final long WARMUP_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long WARMUP_BLOCK_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private final GatewayHost host;
    private final WorkerProcess flooder;
    private final Neighbour neighbour;
    private long serial = 1;

    /** Starts the processes. */
    FloodedGateway(final Installation.Kind kind) {
        host = new GatewayHost(kind, Map.of(Settings.FENCES_CAPACITY.name(), Integer.toString(FENCES_MAX)));
        final PackagedDeployment deployment = host.deployment();
        host.begin(DataDirectory.journal(deployment.root()));
        Await.until("the gateway to be ready", host::isReady);
        neighbour = new Neighbour(host.aeronDirectory(), new GrantIssuer(deployment.keyFile()));
        final List<String> main = List.of(
                FloodWorker.class.getName(),
                host.aeronDirectory(),
                deployment.keyFile().toString());
        final ChildProcess process = ChildProcess.start("flooder", deployment.logs(), ChildProcess.flags(), main);
        flooder = new WorkerProcess(process, LineMessage.parse(process.await(TimeUnit.MINUTES.toMillis(1))));
    }

    /**
     * Gives the line a core whenever it wants one, and the hostile client one that nobody wants.
     *
     * @throws io.fencegate.app.cli.CommandException USAGE if this user may not do that
     */
    void prioritiseGateway() {
        Scheduling.runFirst(host.gateway().process().pid(), Threading.EVENT_LOOP);
        Scheduling.runLast(flooder.process().pid(), FloodWorker.THREAD);
    }

    /**
     * Lets the neighbour write, and pours some of each flood, until all that is new to compilers was seen: they want a core just
     * as the neighbour does.
     */
    void warmUp() {
        warmUp(List.of(Flood.values()));
    }

    /** Warms up for some floods only. */
    void warmUp(final List<Flood> floods) {
        neighbour.write(WARMUP_NS);
        for (final Flood flood : floods) {
            measure(flood, 1, WARMUP_BLOCK_NS);
        }
    }

    /**
     * Pours a flood in turns with none, and hears how the neighbour fares.
     *
     * @param flood to pour
     * @param blocks how often
     * @param blockNs how long each time, in nanoseconds
     * @return what came of it
     */
    FloodRow measure(final Flood flood, final int blocks, final long blockNs) {
        final List<Histogram> alone = new ArrayList<>();
        final List<Histogram> beside = new ArrayList<>();
        final GatewayFigures before = figures();
        final long writtenBefore = neighbour.written();
        long sent = 0;
        for (int block = 0; block < blocks; block++) {
            alone.add(neighbour.write(blockNs));
            flooder.call(
                    LineMessage.of(FloodWorker.POUR).with("flood", flood.name()).with("serial", serial + 1),
                    FloodWorker.POUR);
            beside.add(neighbour.write(blockNs));
            final LineMessage poured = flooder.call(LineMessage.of(FloodWorker.HOLD), FloodWorker.HOLD);
            sent += poured.number("sent");
            serial = poured.number("serial");
        }
        // What the stranger has sent is answered even after it went, and belongs to this flood.
        Await.working(() -> 0, () -> figures().sessions() == 1, "the flooding sessions to end");
        final GatewayFigures after = figures();
        return new FloodRow(
                flood,
                new Paired<>(beside, alone, blocks),
                sent,
                after.records() - before.records() - (neighbour.written() - writtenBefore),
                after.memoryBytes() - before.memoryBytes(),
                after.refusedSince(before));
    }

    private GatewayFigures figures() {
        return GatewayFigures.read(host.counters(), host.gateway().process().pid());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(neighbour, flooder.process(), host);
    }
}
