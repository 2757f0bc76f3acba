package io.fencegate.verification.simulator.gateway;

import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.TokenCeiling;
import io.fencegate.core.grant.Sealer;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.storage.flow.RulesContext;
import io.fencegate.storage.flow.ServingRules;
import io.fencegate.storage.recovery.FenceRecovery;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Fault;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.disk.DiskListener;
import io.fencegate.verification.simulator.disk.JournalWriter;
import io.fencegate.verification.simulator.disk.ProcessDiedException;
import io.fencegate.verification.simulator.disk.SimulatedDisk;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.fetch.FetchRequest;
import io.fencegate.verification.simulator.fetch.FetchSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The gateway's process: the line that ships, its law and its sessions, on a simulated disk, with a sync agent that takes
 * its time.
 *
 * <p>One thread.
 */
public final class SimulatedGateway extends Actor {
    private static final long TURN_NS = 50_000_000L;
    private static final int NAME_BYTES_MAX = 4096;
    private static final int CHECKPOINT_PERCENT = 2;
    private static final int POWER_LOSS_PERCENT = 40;

    private final Scheduler scheduler;
    private final GatewaySettings settings;
    private final SeededRandom random;
    private final FaultCounters counters;
    private final History history;
    private final FrontEnd frontEnd;
    private final Map<String, Long> acknowledged = new TreeMap<>();

    private SimulatedDisk disk;
    private SimulatedDisk backup;
    private long fenceHighest;
    private long floorGiven;
    private OffHeapFenceTable fences;
    private JournalWriter journal;
    private Sealer sealer;
    private boolean isSyncing;
    private boolean isServing;
    private int stepsToLive = Integer.MAX_VALUE;
    private String failure;
    private long floor;
    private Supervisor supervisor = new Supervisor() {
        @Override
        public void onRecovered() {
            serve(GatewayScope.DEFAULT);
        }
    };

    /** Decides whether a gateway that has recovered its journal may serve. */
    public interface Supervisor {
        /** The gateway refuses sessions until {@link #serve} is called. */
        void onRecovered();

        /** The gateway has acknowledged an open. */
        default void onOpened(final String resource, final long token) {
            // Only a supervisor with a checker needs to know.
        }

        /** The process has ended. */
        default void onKilled() {
            // Only a supervisor with work of its own needs to know.
        }
    }

    /**
     * A gateway that is not started.
     *
     * @param scheduler of the run
     * @param settings of the gateway
     * @param random of its syncs, starts and losses
     * @param counters of what went wrong
     * @param history that records and answers are written into
     */
    public SimulatedGateway(
            final Scheduler scheduler,
            final GatewaySettings settings,
            final SeededRandom random,
            final FaultCounters counters,
            final History history) {
        this("gateway", scheduler, settings, random, counters, history);
    }

    /** Creates a gateway with another name, for a run that has several. */
    public SimulatedGateway(
            final String name,
            final Scheduler scheduler,
            final GatewaySettings settings,
            final SeededRandom random,
            final FaultCounters counters,
            final History history) {
        super(name, scheduler);
        this.scheduler = scheduler;
        this.settings = settings;
        this.random = random;
        this.counters = counters;
        this.history = history;
        this.disk = new SimulatedDisk(random.bits());
        frontEnd = new FrontEnd(settings, random, new Hosting());
    }

    /** Lets a supervisor decide when it serves. */
    public void supervise(final Supervisor other) {
        supervisor = other;
    }

    /** Gives it another directory, or a token floor to store at its next start. While the process is down. */
    public void use(final SimulatedDisk other, final long tokenFloor) {
        disk = other;
        floorGiven = tokenFloor;
        acknowledged.clear();
    }

    /** Returns what its journal holds now, with the fences of some resources. After recovery. */
    public JournalSummary summary(final List<String> resources) {
        final Map<String, Long> tokensLeast = new TreeMap<>();
        resources.forEach(resource -> tokensLeast.put(resource, tokenLeast(resource)));
        return new JournalSummary(journal.position(), floor, fences.fenceHighest(), tokensLeast);
    }

    /** {@return what verifies seals while it serves} */
    public Sealer sealer() {
        return sealer;
    }

    /** Somebody copies its directory. */
    public void backUp() {
        backup = disk.copy();
    }

    /**
     * Its directory is gone, or its backup takes that one's place; an operator knows the highest token that it has opened,
     * and will tell it. While the process is down.
     *
     * @return whether there was a backup
     */
    public boolean loseDirectory() {
        floorGiven = fenceHighest;
        disk = backup == null ? new SimulatedDisk(~disk.journalId()) : backup.copy();
        return backup != null;
    }

    /** What it writes to. @return outlives the process */
    public SimulatedDisk disk() {
        return disk;
    }

    /** What stopped it that must never happen. @return null if nothing did */
    public String failure() {
        return failure;
    }

    /** Requests that somebody may have overheard. @return the latest ones */
    public List<Request> overheard() {
        return frontEnd.overheard();
    }

    /** Looks which keys there are; its next start does so by itself. */
    public void lookForKeys() {
        if (isUp() && isServing) {
            sealer.rekey(settings.keys().read());
        }
    }

    /** The process dies after so many steps that leave something on disk. @param steps from 0 */
    public void dieAfter(final int steps) {
        stepsToLive = steps;
        if (journal != null) {
            journal.dieAfter(steps);
        }
    }

    // ---- its life ----

    @Override
    protected void onStart() {
        fences = new OffHeapFenceTable(settings.resourcesMax(), NAME_BYTES_MAX, settings.payloadLengthMax(), 1);

        frontEnd.start(clockNs());
        isServing = false;
        isSyncing = false;
        journal = new JournalWriter(disk, settings.disk(), new Writing());
        journal.dieAfter(stepsToLive);
        stepsToLive = Integer.MAX_VALUE;
        later(random.between(0, settings.recoveryNs()), this::recover);
    }

    private void recover() {
        final FenceRecovery recovery = new FenceRecovery(fences, "simulated", settings.isSealed(), () -> {});
        try {
            floor = journal.start(floorGiven, recovery);
            fences.raiseFloor(floor);
            checkAcknowledgedFences();
            // From now on the directory knows it.
            floorGiven = 0;
        } catch (final ProcessDiedException died) {
            counters.count(FaultKind.GATEWAY_START_BROKEN);
            die();
            return;
        } catch (final RuntimeException refused) {
            failure = "the gateway does not start: " + refused;
            die();
            return;
        }
        supervisor.onRecovered();
    }

    /** Accepts sessions from now on. After recovery. */
    public void serve(final GatewayScope scope) {
        sealer = Sealer.of(settings.keys().read());
        final RulesContext parts = new RulesContext(
                fences, sealer, journal, journal, settings.disk().isSyncedFirst(), scope);
        frontEnd.serve(
                new ServingRules(parts, settings.sessions(), frontEnd.responses(), frontEnd.verdicts()),
                new Hosting(),
                clockNs());
        isServing = true;
        wake(0);
    }

    /** Clients would notice a fence that a ceiling failed to replace only if an older holder came back in time. */
    private void checkAcknowledgedFences() {
        acknowledged.forEach((resource, token) -> {
            if (tokenLeast(resource) < token) {
                throw new IllegalStateException(
                        "an acknowledged fence is lost: resource=" + resource + " token=" + token);
            }
        });
    }

    private long tokenLeast(final String resource) {
        final UnsafeBuffer name = new UnsafeBuffer(resource.getBytes(StandardCharsets.UTF_8));
        return fences.tokenLeast(fences.find(new OpenRequest().name(name, 0, name.capacity())));
    }

    private String nameOf(final int handle) {
        final UnsafeBuffer name = new UnsafeBuffer(new byte[128]);
        return name.getStringWithoutLengthUtf8(0, fences.copyName(handle, name, 0));
    }

    private void die() {
        final boolean isPowerLost = random.once(POWER_LOSS_PERCENT);
        history.add(event(EventKind.FAULT).word(isPowerLost ? Fault.POWER_LOST : Fault.KILLED));
        kill();
        if (isPowerLost) {
            disk.losePower(random);
        }
        if (failure == null) {
            scheduler.after(random.between(10_000_000L, 2_000_000_000L), this::start);
        }
    }

    @Override
    protected void onKilled() {
        frontEnd.onKilled();
        fences.close();
        journal = null;
        supervisor.onKilled();
    }

    @Override
    protected void turn() {
        Object message = take();
        while (message != null) {
            if (message instanceof FetchRequest fetch) {
                frontEnd.onFetch(fetch, clockNs());
            } else {
                frontEnd.onRequest((Request) message, clockNs());
            }
            message = take();
        }
        try {
            frontEnd.doWork(clockNs());
            if (isServing && random.once(CHECKPOINT_PERCENT)) {
                writeCheckpoint();
            }
        } catch (final ProcessDiedException died) {
            counters.count(FaultKind.GATEWAY_KILLED);
            die();
            return;
        }
        syncIfDue();
        wake(frontEnd.hasRequests() ? random.between(1_000, 100_000) : TURN_NS);
    }

    private void writeCheckpoint() {
        try {
            journal.checkpoint(random.between(journal.syncedPosition(), journal.position()));
        } catch (final ProcessDiedException died) {
            counters.count(FaultKind.CHECKPOINT_BROKEN);
            throw died;
        }
    }

    private void syncIfDue() {
        if (!isServing || isSyncing || disk.isStalled()) {
            return;
        }
        final long ceiling = journal.beginCeilingChange(clockNs());
        if (ceiling == TokenCeiling.UNCHANGED && !journal.isSyncDue()) {
            return;
        }
        isSyncing = true;
        final long offset = journal.fenceOffset();
        final long position = journal.position();
        later(random.between(settings.disk().syncMinNs(), settings.disk().syncMaxNs()), () -> {
            isSyncing = false;
            journal.synced(offset, position);
            if (ceiling != TokenCeiling.UNCHANGED) {
                journal.storeCeiling(ceiling);
            }
            wake(0);
        });
    }

    private EventBuilder event(final EventKind kind) {
        return Event.at(nowNs(), name(), kind);
    }

    /** What the front end needs from this process. */
    private final class Hosting implements FrontEnd.Host, FetchSource {
        @Override
        public long journalId() {
            return disk.journalId();
        }

        @Override
        public long generation() {
            return journal.generation();
        }

        @Override
        public long durablePosition() {
            return settings.disk().isSyncedFirst() ? journal.syncedPosition() : journal.position();
        }

        @Override
        public void read(final long after, final long last, final RecordHandler handler) {
            journal.read(after, last, handler);
        }

        @Override
        public void onOpened(final PendingResponse answer) {
            if (settings.disk().ceilingHeadroom() > 0) {
                acknowledged.merge(nameOf(answer.handle()), answer.token(), Math::max);
            }
            supervisor.onOpened(nameOf(answer.handle()), answer.token());
            history.add(event(EventKind.OPEN_ANSWERED)
                    .resource(nameOf(answer.handle()))
                    .clientId(answer.clientId())
                    .token(answer.token())
                    .sequence(answer.sequenceLast()));
        }
    }

    /** What is written is noted. */
    private final class Writing implements DiskListener {
        @Override
        public void onRecovered(final long generation, final long position) {
            history.add(event(EventKind.RECOVERED).record(generation, position));
        }

        @Override
        public void onFenceRaised(
                final String resource,
                final long token,
                final long clientId,
                final long generation,
                final long position) {
            fenceHighest = Math.max(fenceHighest, token);

            history.add(event(EventKind.FENCE_RAISED)
                    .resource(resource)
                    .token(token)
                    .clientId(clientId)
                    .record(generation, position));
        }

        @Override
        public void onFenceReclaimed(final long token) {
            history.add(event(EventKind.FENCE_RECLAIMED).token(token));
        }

        @Override
        public void onOpenTaken() {
            final Request served = frontEnd.served();
            history.add(event(EventKind.OPEN_TAKEN)
                    .resource(served.resource())
                    .token(served.token())
                    .clientId(served.clientId()));
        }

        @Override
        public void onFenceSynced(final String resource, final long token) {
            history.add(event(EventKind.FENCE_SYNCED).resource(resource).token(token));
        }

        @Override
        public void onAppended(
                final int handle,
                final long token,
                final long sequence,
                final int crc,
                final long generation,
                final long position) {
            history.add(event(EventKind.APPENDED)
                    .resource(nameOf(handle))
                    .token(token)
                    .sequence(sequence)
                    .crc(crc)
                    .record(generation, position));
        }

        @Override
        public void onTrimmed(final int handle, final long token, final long offsetBefore) {
            history.add(event(EventKind.TRIMMED)
                    .resource(nameOf(handle))
                    .token(token)
                    .offset(offsetBefore));
        }

        @Override
        public void onCeilingStored(final long token) {
            history.add(event(EventKind.CEILING_STORED).token(token));
        }

        @Override
        public void onCeilingApplied(final long token) {
            counters.count(FaultKind.CEILING_APPLIED);
            history.add(event(EventKind.CEILING_APPLIED).token(token));
        }

        @Override
        public void onBatchTorn() {
            counters.count(FaultKind.BATCH_TORN);
        }

        @Override
        public void onSynced(final long position) {
            history.add(event(EventKind.JOURNAL_SYNCED).position(position));
        }
    }
}
