package io.fencegate.verification.simulator;

import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Fault;
import io.fencegate.verification.simulator.checkin.Site;
import io.fencegate.verification.simulator.checkin.SiteContext;
import io.fencegate.verification.simulator.checkin.SiteDirectory;
import io.fencegate.verification.simulator.disk.JournalContents;
import io.fencegate.verification.simulator.disk.SimulatedDisk;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.Request;
import io.fencegate.verification.simulator.gateway.SimulatedGateway;
import io.fencegate.verification.simulator.plan.Stimulus;
import io.fencegate.verification.simulator.plan.StimulusKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Injects faults into a single gateway that checks in, and may run on either of two sites. The operator wants it on one of
 * them, and there does what a refusal says. Until faults stop, a supervisor also restarts refused gateways.
 *
 * <p>One thread.
 */
final class RollbackDeployment implements Deployment {
    private static final long SECOND_NS = 1_000_000_000L;

    private final SiteContext context;
    private final SeededRandom random;
    private final List<Site> sites;
    private final List<SiteDirectory> snapshots = new ArrayList<>();
    private Site wanted;
    private boolean isHealed;

    RollbackDeployment(final SiteContext context, final SeededRandom random) {
        this.context = context;
        this.random = random;
        // Two hosts with the same settings may have the same location.
        final String location = random.once(50) ? "first" : "second";
        sites = List.of(
                new Site("gateway", "first", context, random.of("first"), this::onRefused),
                new Site("gateway2", location, context, random.of("second"), this::onRefused));
        wanted = sites.get(0);
        wanted.use(new SiteDirectory(new SimulatedDisk(random.bits())));
    }

    @Override
    public List<SimulatedGateway> processes() {
        return sites.stream().map(Site::gateway).toList();
    }

    @Override
    public List<Actor> sequencerClients() {
        return sites.stream().map(Site::client).toList();
    }

    @Override
    public void start() {
        wanted.start();
    }

    @Override
    public Actor target(final Stimulus stimulus) {
        return siteOf(stimulus).gateway();
    }

    @Override
    public void inject(final Stimulus stimulus) {
        final Site site = siteOf(stimulus);
        switch (stimulus.kind()) {
            case KILL_GATEWAY, POWER_LOSS, KILL_GATEWAY_MIDWAY ->
                new SingleDeployment(site.gateway(), context.scheduler(), random, context.counters(), context.history())
                        .inject(stimulus);
            case STOP_GATEWAY -> site.restart(stimulus.amount());
            case CUT_CHECK_INS -> cutCheckIns(site, stimulus);
            case BACK_UP -> snapshots.add(wanted.directory().snapshot());
            default -> injectRollback(stimulus);
        }
    }

    private void injectRollback(final Stimulus stimulus) {
        context.checker().onDirectoryFault();
        final SiteDirectory snapshot =
                snapshots.isEmpty() ? null : snapshots.get(stimulus.resource() % snapshots.size());
        final Site site = switch (stimulus.kind()) {
            case ROLL_BACK ->
                snapshot == null ? wanted : replace(wanted, snapshot.snapshot(), FaultKind.DIRECTORY_ROLLED_BACK);
            case COPY_DIRECTORY -> {
                final SiteDirectory source = snapshot == null || random.once(60) ? wanted.directory() : snapshot;
                yield replace(other(), source.snapshot(), FaultKind.DIRECTORY_COPIED);
            }
            case RESURRECT -> resurrect();
            case RESTORE -> restore(random.once(20) ? null : snapshot);
            case RESTORE_ALL ->
                snapshot == null ? wanted : replace(wanted, snapshots.get(0).restored(), FaultKind.DIRECTORY_RESTORED);
            case DECLARE_INTACT -> declareIntact(siteOf(stimulus));
            default -> throw new IllegalStateException("kind=" + stimulus.kind());
        };
        if (site != wanted
                && (stimulus.kind() == StimulusKind.RESTORE || site.directory() != null && random.once(30))) {
            if (random.once(40)) {
                wanted.kill();
            }
            wanted = site;
        }
        if (stimulus.kind() == StimulusKind.ROLL_BACK && random.once(20)) {
            context.scheduler().after(stimulus.amount(), () -> declareIntact(site));
        } else {
            context.scheduler().after(stimulus.amount(), site::start);
        }
    }

    private Site replace(final Site site, final SiteDirectory directory, final FaultKind fault) {
        context.counters().count(fault);
        context.history()
                .add(Event.at(context.scheduler().nowNs(), site.gateway().name(), EventKind.FAULT)
                        .word(fault.name()));
        site.use(directory);
        return site;
    }

    private Site resurrect() {
        if (other().directory() != null && !other().isServing()) {
            context.counters().count(FaultKind.DIRECTORY_RESURRECTED);
        }
        return other();
    }

    private Site restore(final SiteDirectory backup) {
        final Site site = random.once(60) ? other() : wanted;
        return backup == null
                ? replace(
                        site, new SiteDirectory(new SimulatedDisk(random.bits())).restored(), FaultKind.DIRECTORY_LOST)
                : replace(site, backup.restored(), FaultKind.DIRECTORY_RESTORED);
    }

    private Site declareIntact(final Site site) {
        context.counters().count(FaultKind.DECLARED_INTACT);
        site.declareIntact();
        return site;
    }

    /** Half of the cuts let requests through, and hold back only the responses. */
    private void cutCheckIns(final Site site, final Stimulus stimulus) {
        context.counters().count(FaultKind.CUT_OFF);
        context.history()
                .add(Event.at(context.scheduler().nowNs(), site.client().name(), EventKind.FAULT)
                        .word(Fault.PARTITIONED));
        for (final Actor node : context.nodes().get()) {
            context.network().cut(node, site.client(), stimulus.amount());
            if (stimulus.resource() % 2 == 0) {
                context.network().cut(site.client(), node, stimulus.amount());
            }
        }
    }

    private void onRefused(final Site site) {
        if (!isHealed) {
            context.scheduler().after(random.between(SECOND_NS, 3 * SECOND_NS), site::start);
        }
        context.scheduler().after(random.between(0, isHealed ? SECOND_NS : 10 * SECOND_NS), () -> {
            if (site == wanted) {
                site.followAdvice();
            }
        });
    }

    private Site other() {
        return sites.get(1 - sites.indexOf(wanted));
    }

    private Site siteOf(final Stimulus stimulus) {
        return stimulus.who() % 3 == 0 && other().directory() != null ? other() : wanted;
    }

    @Override
    public List<Request> overheard() {
        return wanted.gateway().overheard();
    }

    @Override
    public void lookForKeys() {
        processes().forEach(SimulatedGateway::lookForKeys);
    }

    @Override
    public void heal() {
        isHealed = true;
        for (final Site site : sites) {
            site.gateway().dieAfter(Integer.MAX_VALUE);
            site.start();
            site.gateway().resume();
        }
    }

    @Override
    public String unsettled() {
        if (!wanted.isReporting()) {
            return "the gateway does not serve and report, although the operator has done what each refusal said";
        }
        if (other().isServing()) {
            return "a second gateway goes on serving";
        }
        return context.checker().isReported(wanted.directory()) ? null : "the gateway does not report its fences";
    }

    @Override
    public String failure() {
        for (final SimulatedGateway gateway : processes()) {
            if (gateway.failure() != null) {
                return gateway.failure();
            }
        }
        return context.checker().violation();
    }

    @Override
    public void readJournal(final RecordHandler handler) {
        JournalContents.read(wanted.gateway().disk(), handler);
    }
}
