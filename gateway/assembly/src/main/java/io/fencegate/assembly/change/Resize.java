package io.fencegate.assembly.change;

import io.fencegate.assembly.control.ControlClient;
import io.fencegate.assembly.control.FinalStates;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostState;
import io.fencegate.assembly.control.Message;
import io.fencegate.assembly.control.Request;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.sequencer.service.Retirement;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Moves a cluster to another list of hosts. It keeps no state, and decides nothing: the old sequencer's log chooses among
 * plans. So any number of callers may take the same steps, at once or after a crash. {@code Resize.tla} models them.
 *
 * <p>One thread. Methods throw {@link AssemblyException}.
 */
public final class Resize {
    /** The last pass of the copy, during the pause, takes no longer than the one before. */
    private static final long PASS_MAX_NS = TimeUnit.SECONDS.toNanos(2);

    private static final int PASSES_MAX = 20;

    /** The donors close their journals at the start. A host whose copy is incomplete then must copy everything again. */
    private static final Duration HAND_OVER_GRACE = Duration.ofSeconds(2);

    private final ControlClient client;
    private final Consumer<String> progress;

    /** {@code progress} receives a line as each step begins. */
    public Resize(final ControlClient client, final Consumer<String> progress) {
        this.client = client;
        this.progress = progress;
    }

    /**
     * Resizes the cluster, after finishing an earlier resize, and waits until all new hosts are ready.
     *
     * @param target the new hosts
     * @param known further hosts, of which one belongs to the cluster if none of the new ones does
     * @return the new list
     */
    public HostList run(final List<String> target, final List<String> known) {
        final List<String> hosts =
                Stream.concat(target.stream(), known.stream()).toList();
        Survey survey = Survey.of(client, hosts);
        survey.requireCurrentSecretFile(client);
        if (survey.unfinished().isPresent()) {
            finish(survey, survey.unfinished().get());
            survey = Survey.of(client, hosts);
        }
        if (Set.copyOf(survey.current().members()).equals(Set.copyOf(target))) {
            tell(survey.states().keySet().stream().toList(), Message.EMPTY.with(survey.current()));
            Survey.awaitReady(client, survey.current(), target);
            return survey.current();
        }
        final HostList plan = survey.current().resized(new SecureRandom().nextLong(1, Retirement.PLAN_MAX), target);
        prepare(survey, plan);
        copy(survey, plan);

        // The copy may have taken hours.
        final Survey latest = Survey.of(client, hosts);
        requireServing(latest);
        target.forEach(host -> latest.requireSameSecrets(client, host));
        requireProxies(latest, plan);
        final HostList winner = finish(latest, plan);
        if (!Set.copyOf(winner.members()).equals(Set.copyOf(target))) {
            throw new AssemblyException(
                    FailureKind.REFUSED, "another resize came first, and is complete: members=" + winner.membersText());
        }
        return winner;
    }

    /** Finishes a resize that has retired the sequencer of some hosts, if there is one. */
    public void finishUnfinished(final List<String> hosts) {
        final Survey survey = Survey.of(client, hosts);
        survey.unfinished().ifPresent(plan -> {
            try {
                start(handOver(survey, plan));
            } catch (final AssemblyException failed) {
                throw unfinished(survey, plan, failed);
            }
        });
    }

    private void prepare(final Survey survey, final HostList plan) {
        for (final String host : plan.members()) {
            if (survey.current().slotOf(host) < 0) {
                survey.requireEmpty(client, host);
            } else {
                survey.require(client, host);
            }
        }
        requireServing(survey);
        survey.requireUpgraded();
        requireProxies(survey, plan);
        progress.accept("step prepare: from " + survey.current().membersText() + " to " + plan.membersText());
        new Responses(
                        client,
                        plan.members(),
                        Request.PREPARE,
                        host -> preparation(plan, plan.members().indexOf(host))
                                .with("isNew", survey.current().slotOf(host) < 0))
                .awaitAll();
        new Responses(client, leaving(survey, plan), Request.PREPARE, host -> preparation(plan, -1)).awaitQuietly();
    }

    private static Message preparation(final HostList plan, final int slot) {
        return Message.EMPTY.with(plan).with("slot", slot);
    }

    private static void requireServing(final Survey survey) {
        if (survey.ready().size() < survey.current().majority()) {
            throw new AssemblyException(
                    FailureKind.UNREACHABLE,
                    "a majority of the hosts must be ready, so nothing was changed: members="
                            + survey.current().membersText() + " ready=" + String.join(",", survey.ready()));
        }
    }

    private void requireProxies(final Survey survey, final HostList plan) {
        plan.members().forEach(host -> survey.requireUsableProxy(client, host));
        survey.requireSomeProxy(client, plan.members());
    }

    private void copy(final Survey survey, final HostList plan) {
        progress.accept("step copy: new hosts copy the journal, while the cluster serves");
        for (int pass = 0; pass < PASSES_MAX; pass++) {
            final long startNs = System.nanoTime();
            new Responses(client, plan.members(), Request.COPY, host -> withDonors(survey, plan, host)).awaitAll();
            if (pass > 0 && System.nanoTime() - startNs < PASS_MAX_NS) {
                return;
            }
        }
        throw new AssemblyException(
                FailureKind.REFUSED,
                "the journal grows about as fast as the new hosts copy it, so nothing was changed; run the command again"
                        + " under less load");
    }

    /** Each host tries the donors in another order, which spreads the load. */
    private static Message withDonors(final Survey survey, final HostList plan, final String host) {
        final List<String> donors = new ArrayList<>(survey.current().members());
        donors.removeIf(donor -> !survey.states().containsKey(donor)
                || survey.states().get(donor).gatewayCluster() == 0);
        Collections.rotate(donors, plan.members().indexOf(host));
        return Message.EMPTY
                .with(plan)
                .with("donors", String.join("\n", donors))
                .with(
                        "gatewayCluster",
                        donors.isEmpty()
                                ? 0
                                : survey.states().get(donors.get(0)).gatewayCluster());
    }

    private HostList finish(final Survey survey, final HostList plan) {
        try {
            final HostList winner = handOver(survey, plan);
            start(winner);
            progress.accept("step remove: waiting for the new hosts, and stopping the others");
            Survey.awaitReady(client, winner, winner.members());
            tell(leaving(survey, winner), Message.EMPTY.with(winner));
            return winner;
        } catch (final AssemblyException failed) {
            throw unfinished(survey, plan, failed);
        }
    }

    /** A lost directory may have served, so its slot is never founded again. Without a majority, no rerun can help. */
    private AssemblyException unfinished(final Survey survey, final HostList plan, final AssemblyException cause) {
        final List<String> old = survey.current().members();
        final Map<String, HostState> states = client.statesOf(
                Stream.concat(old.stream(), plan.members().stream()).toList());
        final boolean isRetired = old.stream()
                .anyMatch(host -> states.containsKey(host) && states.get(host).decided() == plan.plan());
        final List<String> wiped = plan.members().stream()
                .filter(host -> states.containsKey(host) && hasForgotten(states.get(host), plan))
                .toList();
        if (!isRetired || plan.members().size() - wiped.size() >= plan.majority()) {
            return new AssemblyException(
                    FailureKind.UNREACHABLE,
                    "the resize is unfinished, and writes may be paused: " + cause.getMessage()
                            + ". Start the missing hosts, and run the command again");
        }
        return new AssemblyException(
                FailureKind.REFUSED,
                "the resize cannot be finished, because a majority of the new hosts has lost its directory during the"
                        + " pause: lost=" + String.join(",", wiped) + ". If a volume is only not mounted, mount it,"
                        + " and run the command again. Otherwise stop all hosts, " + restoreAdvice(old)
                        + ": fencegate server restore DIR --dir DIR");
    }

    /** A host's journal may lag although its sequencer node has retired. */
    private static String restoreAdvice(final List<String> old) {
        return old.size() == 1
                ? "and run on " + old.get(0) + ", which has the writes from before the pause"
                : "run fencegate journal digest DIR on each of " + String.join(",", old)
                        + ", and run on the one with the highest positionLast";
    }

    private static boolean hasForgotten(final HostState state, final HostList plan) {
        final boolean hasStarted = state.hasCluster() && state.list().epoch() >= plan.epoch();
        return !hasStarted && state.plan(plan.plan()).isEmpty();
    }

    /** The plan that has won, and what the old cluster has left. */
    private record Decision(HostList plan, FinalStates states) {}

    /** Returns the plan that has won, once a majority of its hosts has the final states and the whole journal. */
    private HostList handOver(final Survey survey, final HostList plan) {
        final Decision decision = stored(survey, plan).orElseGet(() -> retire(survey, plan));
        final HostList winner = decision.plan();
        final byte[] payload = decision.states().toPayload();
        progress.accept("step handover: the new hosts complete their journals");
        final Responses responses = new Responses(
                client,
                winner.members(),
                Request.HAND_OVER,
                host -> withDonors(survey, winner, host).with(payload));
        responses.await(winner.majority());
        responses.awaitQuietly(HAND_OVER_GRACE);
        return winner;
    }

    /** With the states of a host that has stored them, the old hosts need not run. */
    private Optional<Decision> stored(final Survey survey, final HostList plan) {
        return survey.states().entrySet().stream()
                .filter(host ->
                        host.getValue().hasFinalStates() && host.getValue().decided() == plan.plan())
                .findFirst()
                .map(host -> client.call(host.getKey(), Request.FINAL_STATES, Message.EMPTY.with(plan)))
                .map(response -> new Decision(plan, FinalStates.of(response.payload())));
    }

    private Decision retire(final Survey survey, final HostList plan) {
        progress.accept("step retire: writes pause until the new hosts serve");
        final Message sequencer = fromLeader(survey, Request.RETIRE_SEQUENCER, plan);
        final long decided = sequencer.number("plan");
        final HostList winner = decided == plan.plan()
                ? plan
                : Survey.of(client, survey.current().members())
                        .plan(decided)
                        .orElseThrow(() -> new AssemblyException(
                                FailureKind.UNREACHABLE, "another resize came first, and none of its hosts responds"));
        final Message gateway = fromLeader(survey, Request.RETIRE_GATEWAY, winner);
        return new Decision(winner, new FinalStates(sequencer.payload(), gateway.payload()));
    }

    private Message fromLeader(final Survey survey, final Request request, final HostList plan) {
        return new Responses(client, survey.current().members(), request, host -> Message.EMPTY.with(plan))
                .await(1)
                .get(0);
    }

    private void start(final HostList plan) {
        progress.accept("step start: members=" + plan.membersText());
        // A host that has missed the hand-over fetches the final states from one that has them.
        new Responses(client, plan.members(), Request.FOLLOW, host -> Message.EMPTY.with(plan)).await(plan.majority());
    }

    /** A host that misses it asks the others by itself. */
    private void tell(final List<String> hosts, final Message list) {
        new Responses(client, hosts, Request.FOLLOW, host -> list).awaitQuietly();
    }

    private static List<String> leaving(final Survey survey, final HostList plan) {
        return survey.current().members().stream()
                .filter(host -> survey.states().containsKey(host) && plan.slotOf(host) < 0)
                .toList();
    }
}
