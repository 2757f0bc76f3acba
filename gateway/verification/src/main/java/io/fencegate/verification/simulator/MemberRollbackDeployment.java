package io.fencegate.verification.simulator;

import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Fault;
import io.fencegate.verification.simulator.checkin.MemberSite;
import io.fencegate.verification.simulator.checkin.MemberSite.Volume;
import io.fencegate.verification.simulator.checkin.SiteContext;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.Request;
import io.fencegate.verification.simulator.plan.Stimulus;
import io.fencegate.verification.simulator.replica.ReplicaCluster;
import io.fencegate.verification.simulator.replica.SimulatedMember;
import java.util.List;

/**
 * Rolls back the directories of members that check in, replaces their cluster, and brings the replaced directories back.
 * It does so only where the sequencer has the evidence. The operator does only what a refusal says.
 *
 * <p>One thread.
 */
final class MemberRollbackDeployment implements Deployment {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long SNAPSHOT_AGE_NS = 4 * SECOND_NS;

    private final ReplicatedDeployment replicated;
    private final ReplicaCluster cluster;
    private final SiteContext context;
    private final SeededRandom random;
    private final List<MemberSite> sites;
    private List<Volume> replaced = List.of();

    /** The current directories, while replaced ones are in their place. */
    private List<Volume> displaced = List.of();

    /** Of member 0, or null. */
    private Volume backup;

    private int refusalsMissing;
    private boolean isReplacing;
    private boolean isHealed;
    private String failure;

    MemberRollbackDeployment(
            final ReplicatedDeployment replicated, final SiteContext context, final SeededRandom random) {
        this.replicated = replicated;
        this.context = context;
        this.random = random;
        cluster = replicated.cluster();
        sites = cluster.members().stream()
                .map(member -> new MemberSite(member, context, random.of(member.name()), this::onTaken))
                .toList();
    }

    @Override
    public List<? extends Actor> processes() {
        return replicated.processes();
    }

    @Override
    public List<Actor> sequencerClients() {
        return sites.stream().map(MemberSite::client).toList();
    }

    @Override
    public boolean maySequencerBeLost() {
        return isUndisturbed();
    }

    @Override
    public boolean isReplacing() {
        return isReplacing;
    }

    @Override
    public Actor target(final Stimulus stimulus) {
        return replicated.target(stimulus);
    }

    @Override
    public void inject(final Stimulus stimulus) {
        final MemberSite site = sites.get(replicated.target(stimulus).id());
        switch (stimulus.kind()) {
            case LOSE_DIRECTORY -> wipe(site);
            case ROLL_BACK_MEMBER -> rollBackMember(stimulus.amount());
            case ROLL_BACK -> rollBackMajority();
            case RESTORE -> {
                if (isUndisturbed() && site.member().position() > 0) {
                    replaceCluster(site);
                }
            }
            case BACK_UP -> backup = sites.get(0).member().position() > 0 ? snapshot(sites.get(0)) : null;
            case RESTORE_ALL -> restoreBackup();
            case RESURRECT -> resurrect();
            default -> replicated.inject(stimulus);
        }
    }

    private void wipe(final MemberSite site) {
        if (isUndisturbed() && cluster.mayLose(site.member())) {
            record(FaultKind.MEMBER_WIPED, site);
            site.stop();
            site.wipe();
            site.start();
        }
    }

    /** Only the leader sees the member get further, and it is down when the member returns. */
    private void rollBackMember(final long leaderDownNs) {
        final int leader = cluster.newestLeader().id();
        final MemberSite site = sites.get((leader + 1) % sites.size());
        final Volume volume = snapshot(site);
        cluster.links().isolate((leader + 2) % sites.size(), SNAPSHOT_AGE_NS);
        context.scheduler().after(SNAPSHOT_AGE_NS, () -> {
            if (isUndisturbed() && site.hasReportedSince(volume) && cluster.mayLose(site.member())) {
                record(FaultKind.MEMBER_ROLLED_BACK, site);
                replicated.kill(sites.get(leader).member(), false, leaderDownNs);
                site.stop();
                site.use(volume, true);
                site.start();
            }
        });
    }

    private void rollBackMajority() {
        final List<MemberSite> majority = sites.subList(0, (int) random.between(sites.size() / 2 + 1, sites.size()));
        final List<Volume> volumes = majority.stream().map(this::snapshot).toList();
        context.scheduler().after(SNAPSHOT_AGE_NS, () -> {
            if (isUndisturbed()
                    && majority.stream()
                            .allMatch(site -> site.hasReportedSince(
                                    volumes.get(site.member().id())))) {
                record(FaultKind.MAJORITY_ROLLED_BACK, sites.get(0));
                swap(volumes, true);
                followAdvice();
            }
        });
    }

    /** Once a majority says that it cannot reseed, the member with the longest journal starts a new cluster. */
    private void followAdvice() {
        if (2 * cluster.members().stream().filter(SimulatedMember::isMarked).count() < sites.size()) {
            context.scheduler().after(2 * SECOND_NS, this::followAdvice);
            return;
        }
        context.counters().count(FaultKind.ADVICE_FOLLOWED);
        replaceCluster(sites.stream()
                .reduce((a, b) -> b.member().position() > a.member().position() ? b : a)
                .orElseThrow());
    }

    private void restoreBackup() {
        if (isUndisturbed() && backup != null) {
            final MemberSite first = sites.get(0);
            first.stop();
            first.use(backup, false);
            backup = snapshot(first);
            replaceCluster(first);
        }
    }

    private void replaceCluster(final MemberSite source) {
        record(FaultKind.CLUSTER_REPLACED, source);
        isReplacing = true;
        sites.forEach(MemberSite::stop);
        replaced = sites.stream().map(this::snapshot).toList();
        source.takeFloor(floor -> {
            if (floor <= cluster.fenceAcknowledged()) {
                failure = "a new cluster's floor is not above an acknowledged fence: floor=" + floor;
            }
            cluster.startOver(source.member());
            sites.forEach(site -> site.empty(floor));
            source.found(floor, () -> {
                isReplacing = false;
                sites.stream().filter(site -> site != source).forEach(MemberSite::start);
            });
        });
    }

    private void resurrect() {
        if (isUndisturbed() && !replaced.isEmpty() && sites.stream().anyMatch(MemberSite::hasReported)) {
            record(FaultKind.DIRECTORY_RESURRECTED, sites.get(0));
            refusalsMissing = (int) random.between(1, sites.size());
            sites.subList(0, refusalsMissing).forEach(MemberSite::stop);
            displaced =
                    sites.stream().limit(refusalsMissing).map(this::snapshot).toList();
            swap(replaced.subList(0, refusalsMissing), true);
            replaced = List.of();
        }
    }

    private void onTaken() {
        if (--refusalsMissing == 0) {
            swap(displaced, false);
        }
    }

    /** Restarts the first members on other directories. */
    private void swap(final List<Volume> volumes, final boolean areOutdated) {
        for (int id = 0; id < volumes.size(); id++) {
            sites.get(id).stop();
            sites.get(id).use(volumes.get(id), areOutdated);
            sites.get(id).start();
        }
    }

    private Volume snapshot(final MemberSite site) {
        return site.snapshot(cluster.snapshotVolume(site.member()));
    }

    private boolean isUndisturbed() {
        return !isHealed && !isReplacing && cluster.members().stream().noneMatch(SimulatedMember::isPutBack);
    }

    private void record(final FaultKind fault, final MemberSite site) {
        context.counters().count(fault);
        context.history()
                .add(Event.at(context.scheduler().nowNs(), site.member().name(), EventKind.FAULT)
                        .word(Fault.KILLED));
    }

    @Override
    public List<Request> overheard() {
        return replicated.overheard();
    }

    @Override
    public void lookForKeys() {
        replicated.lookForKeys();
    }

    @Override
    public void heal() {
        isHealed = true;
        replicated.heal();
    }

    @Override
    public String unsettled() {
        final String unsettled = replicated.unsettled();
        return unsettled != null || sites.stream().allMatch(MemberSite::hasReported)
                ? unsettled
                : "a member does not report its progress";
    }

    @Override
    public String failure() {
        return failure != null ? failure : context.checker().violation();
    }

    @Override
    public void readJournal(final RecordHandler handler) {
        replicated.readJournal(handler);
    }
}
