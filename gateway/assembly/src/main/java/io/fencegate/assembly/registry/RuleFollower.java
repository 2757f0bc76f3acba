package io.fencegate.assembly.registry;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.secret.RoleSealing;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.lease.AccessRules;
import io.fencegate.core.access.RuleSet;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.lease.command.CheckInMac;
import io.fencegate.core.login.RuleRelay;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.transport.link.Sealing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Polls the access rules for a gateway that has no current sequencer node in its process. The gateway admits no client until the
 * first poll has succeeded, and keeps the last rules while later ones fail.
 *
 * <p>It has a thread of its own, {@code gate-rules}.
 */
public final class RuleFollower implements Agent {
    private static final long INTERVAL_MS = 500;
    private static final long WARN_AFTER_NS = TimeUnit.SECONDS.toNanos(10);

    /** In an ordinary start a host's own node catches up sooner, and no media driver is launched for a poll. */
    private static final long FIRST_POLL_DELAY_NS = TimeUnit.SECONDS.toNanos(2);

    private static final Duration CALL_WAIT = Duration.ofSeconds(3);
    private static final CheckIn LOOK = CheckIn.look(new JournalEntry(Partition.WHOLE, 0, 0, 0, ""));

    private final SequencerRegistry sequencer;
    private final Optional<SealKeyFile> keys;
    private final RefusalAdvice advice;
    private final Sealing sealing;
    private final RuleRelay relay;
    private final BooleanSupplier isNeeded;
    private final AssemblyListener listener;

    /** Forgotten after a failure, because a rebuilt sequencer counts its revisions again. */
    private RuleSet known = RuleSet.NONE;

    private long succeededNs = System.nanoTime();
    private boolean hasRules;
    private boolean hasWarned;

    private RuleFollower(final Plan plan, final BooleanSupplier isNeeded, final Components components) {
        final Configuration configuration = plan.configuration();
        this.isNeeded = isNeeded;
        sealing = RoleSealing.ofCheckIns(plan, SequencerRegistry.endpointsOf(configuration));
        relay = components.rules();
        listener = components.listener();
        keys = SealKeyFile.configured(configuration);
        advice = RefusalAdvice.of(configuration);
        sequencer = new SequencerRegistry(
                configuration, keys, settings -> Drivers.launchForCheckIns(settings, sealing), listener);
        sequencer.moveToBackground();
    }

    /**
     * Starts polling for a separate gateway, if it requires logins and knows a sequencer. Call it before its launch.
     *
     * @throws AssemblyException INVALID if the sequencer refuses the gateway, which could then serve nobody
     */
    public static void start(final Plan plan, final Components components) {
        if (plan.configuration().get(Settings.GATEWAY_CREDENTIALS_FILE).isEmpty()
                || SequencerRegistry.endpointsOf(plan.configuration()).isEmpty()) {
            return;
        }
        components.rules().expectRules();
        final RuleFollower follower = new RuleFollower(plan, () -> true, components);
        try {
            follower.poll();
        } catch (final AssemblyException failed) {
            if (failed.kind() != FailureKind.UNREACHABLE) {
                follower.onClose();
                throw new AssemblyException(
                        FailureKind.INVALID, "the gateway cannot read the access rules: " + failed.getMessage());
            }
        }
        follower.run(components);
    }

    /**
     * Starts polling the other hosts whenever a host's member leads before its own sequencer node has caught up, as
     * while that node copies its log. It ends once that node supplies the rules.
     */
    public static void standIn(final Plan plan, final BooleanSupplier isLeading, final Components components) {
        if (!components.rules().hasOwnRules()) {
            new RuleFollower(plan, isLeading, components).run(components);
        }
    }

    private void run(final Components components) {
        final AgentRunner runner =
                new AgentRunner(new SleepingMillisIdleStrategy(INTERVAL_MS), this::onFailure, null, this);
        AgentRunner.startOnThread(runner, Thread.ofPlatform().daemon().factory());
        components.add(runner);
    }

    @Override
    public int doWork() {
        if (relay.hasOwnRules()) {
            throw new AgentTerminationException();
        }
        if (!hasRules && !isNeeded.getAsBoolean()) {
            succeededNs = System.nanoTime();
        } else if (hasRules || System.nanoTime() - succeededNs >= FIRST_POLL_DELAY_NS) {
            poll();
        }
        return 0;
    }

    private void poll() {
        known = sequencer.withClient(this::read, CALL_WAIT);
        relay.supply(known);
        hasRules = true;
        succeededNs = System.nanoTime();
        if (hasWarned) {
            hasWarned = false;
            listener.onBackgroundEvent(Event.info("the gateway has the sequencer's access rules"));
        }
    }

    private RuleSet read(final FencegateClient client) {
        if (known == RuleSet.NONE && !client.access().hasReadRight()) {
            return RuleSet.NONE;
        }
        // The sequencer has feature level 8, so rules in clear would be forged.
        sealing.seal();
        try {
            return readIfChanged(client);
        } catch (final LeaseRefusedException refused) {
            requireNotAllowed(refused);
            known = RuleSet.NONE;
        }
        // A new session must first show the seal key. During a rotation the sequencer may lack some keys of the file.
        for (final SealKey key : keys.map(SealKeyFile::live).orElse(List.of())) {
            client.journals().checkIn(LOOK, CheckInMac.of(Sealer.of(key), LOOK));
        }
        try {
            return readIfChanged(client);
        } catch (final LeaseRefusedException refused) {
            requireNotAllowed(refused);
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "NOT_ALLOWED; "
                            + advice.or(
                                    "set seal.key.file to the sequencer's key, or client.credentials.file to a login"
                                            + " with the right operate"));
        }
    }

    private RuleSet readIfChanged(final FencegateClient client) {
        if (client.access().revision() == known.revision()) {
            return known;
        }
        final AccessRules rules = client.access().rules();
        return new RuleSet(rules.revision(), rules.rules());
    }

    private static void requireNotAllowed(final LeaseRefusedException refused) {
        if (refused.verdict() != LeaseVerdict.NOT_ALLOWED) {
            throw new AssemblyException(FailureKind.REFUSED, refused.getMessage());
        }
    }

    private void onFailure(final Throwable cause) {
        known = RuleSet.NONE;
        if (!hasWarned
                && !relay.hasOwnRules()
                && System.nanoTime() - succeededNs >= WARN_AFTER_NS
                && !Thread.currentThread().isInterrupted()) {
            hasWarned = true;
            listener.onBackgroundEvent(Event.warning("the gateway cannot read the access rules, and "
                    + (hasRules ? "keeps the last ones: " : "admits no client: ") + cause.getMessage()));
        }
    }

    @Override
    public void onClose() {
        // The media driver would complain of an interrupt.
        Thread.interrupted();
        sequencer.close();
    }

    @Override
    public String roleName() {
        return "gate-rules";
    }
}
