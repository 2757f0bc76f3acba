package io.fencegate.assembly.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.control.ControlClient;
import io.fencegate.assembly.control.ControlServer;
import io.fencegate.assembly.control.HostList;
import io.fencegate.assembly.control.HostState;
import io.fencegate.assembly.control.HostState.Status;
import io.fencegate.assembly.control.Message;
import io.fencegate.assembly.control.ProxyState;
import io.fencegate.assembly.control.Request;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.RecordingListener;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.transport.link.Sealing;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands make of hosts' states. The hosts here report a fixed state, and refuse every step. */
final class ChangeRefusalsTest {
    private static final List<SealKey> KEYS = List.of(SealKey.parse("11".repeat(SealKey.LENGTH)));
    private static final String HAS_BEGUN = "was asked to take a step";
    private static final String SECRET_FILE = "current";
    private static final int PORTS_APART = 3;
    private static final long CLUSTER = 7;

    private final int port = PortFinder.inARow("127.0.0.1", 4 * PORTS_APART);
    private final List<ControlServer> servers = new ArrayList<>();
    private final ControlClient client = clientWith(SECRET_FILE);

    @AfterEach
    void close() {
        CloseHelper.closeAll(servers);
    }

    @ParameterizedTest
    @CsvSource({
        "usable, blocked no key, 'cannot start its proxy, so nothing was changed: no key'",
        "none, blocked no key, cannot start its proxy",
        "usable, none, none of the new hosts runs a proxy",
        "unnamed, none, none of the new hosts runs a proxy",
        "usable, unnamed, proxy.tls.certificate that does not name it",
        "usable, usable, " + HAS_BEGUN,
        "unnamed, unnamed, " + HAS_BEGUN,
        "none, none, " + HAS_BEGUN,
        "none, unnamed, " + HAS_BEGUN,
        "usable, '', " + HAS_BEGUN,
        "'', none, " + HAS_BEGUN
    })
    void aResizeBeginsOnlyIfClientsCanFollowIt(final String old, final String added, final String outcome) {
        startReady(0, hosts(0), new ProxyState(old));
        startEmpty(1, new ProxyState(added));

        assertFails(outcome, () -> resize(hosts(1)));
    }

    @Test
    void aClusterDoesNotShrinkOntoAHostWhoseProxyIsDown() {
        startReady(0, hosts(0, 1, 2), ProxyState.USABLE);
        startReady(1, hosts(0, 1, 2), ProxyState.blockedBy("no key"));
        startReady(2, hosts(0, 1, 2), ProxyState.USABLE);

        assertFails("cannot start its proxy", () -> resize(hosts(1)));
        assertFails(HAS_BEGUN, () -> resize(hosts(2)));
    }

    @ParameterizedTest
    @CsvSource({
        "usable, blocked no key, cannot start its proxy",
        "usable, unnamed, does not name it",
        "none, none, none of the new hosts runs a proxy",
        "usable, none, " + HAS_BEGUN,
        "blocked no key, usable, " + HAS_BEGUN
    })
    void soDoesAReplacement(final String staying, final String added, final String outcome) {
        startReady(0, hosts(0, 1, 2), new ProxyState(staying));
        startReady(1, hosts(0, 1, 2), new ProxyState(staying));
        startReady(2, hosts(0, 1, 2), ProxyState.USABLE);
        startEmpty(3, new ProxyState(added));

        assertFails(outcome, () -> new Replacement(client, step -> {}).run(address(2), address(3), hosts(0)));
    }

    @Test
    void anOutdatedSecretFileChangesNothingThoughItsKeyIsLive() {
        startReady(0, hosts(0, 1, 2), ProxyState.NONE);
        startReady(1, hosts(0, 1, 2), ProxyState.NONE);
        startEmpty(3, ProxyState.NONE);
        final ControlClient outdated = clientWith("earlier");

        assertFails("differs from every host's", () -> new Resize(outdated, step -> {}).run(hosts(0), hosts(0)));
        assertFails(
                "differs from every host's",
                () -> new Replacement(outdated, step -> {}).run(address(2), address(3), hosts(0)));
    }

    @Test
    void aPausedResizeWhoseOnlyNewHostWasWipedNamesTheHostToRestore() {
        startRetiredFor(hosts(1));
        startEmpty(1, ProxyState.NONE);

        final AssemblyException failure = assertFails("lost=" + address(1), () -> resize(hosts(1)));

        assertEquals(FailureKind.REFUSED, failure.kind());
        assertTrue(failure.getMessage().contains("run on " + address(0)), failure::getMessage);
    }

    @Test
    void ofSeveralOldHostsNoneIsSaidToHaveAllWrites() {
        final HostList old = HostList.initial(CLUSTER, hosts(0, 1, 2));
        final HostList plan = old.resized(1, hosts(3));
        start(0, state(Status.STARTING, old, plan.plan(), List.of(plan), ProxyState.NONE));
        startEmpty(3, ProxyState.NONE);

        final AssemblyException failure =
                assertFails("journal digest DIR on each of " + old.membersText(), () -> resize(hosts(3)));

        assertFalse(failure.getMessage().contains("run on " + address(0)), failure::getMessage);
    }

    @Test
    void aPausedResizeWithAWipedMinorityAsksOnlyForARerun() {
        startRetiredFor(hosts(0, 1, 2));
        startEmpty(1, ProxyState.NONE);
        start(
                2,
                state(
                        Status.EMPTY,
                        HostList.initial(0, hosts(2)),
                        0,
                        List.of(planOf(hosts(0, 1, 2))),
                        ProxyState.NONE));

        final AssemblyException failure = assertFails("run the command again", () -> resize(hosts(0, 1, 2)));

        assertEquals(FailureKind.UNREACHABLE, failure.kind());
        assertFalse(failure.getMessage().contains("restore"), failure::getMessage);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aClusterThatMissesTheFirstQuestionsIsFound(final int missed) {
        startLate(0, hosts(0), missed);
        startEmpty(1, ProxyState.NONE);

        assertFails(HAS_BEGUN, () -> resize(hosts(1)));
    }

    @Test
    void aHostThatMissesTheFirstQuestionIsNotTakenToBeDown() {
        startReady(0, hosts(0, 1, 2), ProxyState.NONE);
        startLate(1, hosts(0, 1, 2), 1);

        assertEquals(hosts(0, 1), Survey.of(client, hosts(0, 1, 2)).ready());
    }

    private void resize(final List<String> target) {
        new Resize(client, step -> {}).run(target, hosts(0));
    }

    private static AssemblyException assertFails(final String text, final Executable change) {
        final AssemblyException failure = assertThrows(AssemblyException.class, change);
        assertTrue(failure.getMessage().contains(text), failure::getMessage);
        return failure;
    }

    private void startReady(final int host, final List<String> members, final ProxyState proxy) {
        start(host, state(Status.READY, HostList.initial(CLUSTER, members), 0, List.of(), proxy));
    }

    private void startLate(final int host, final List<String> members, final int missed) {
        final HostState state = state(Status.READY, HostList.initial(CLUSTER, members), 0, List.of(), ProxyState.NONE);
        final AtomicInteger questions = new AtomicInteger();
        start(host, () -> {
            if (questions.incrementAndGet() <= missed) {
                throw new AssemblyException(FailureKind.UNREACHABLE, "is late");
            }
            return state;
        });
    }

    private void startEmpty(final int host, final ProxyState proxy) {
        start(host, state(Status.EMPTY, HostList.initial(0, hosts(host)), 0, List.of(), proxy));
    }

    private void startRetiredFor(final List<String> target) {
        final HostList plan = planOf(target);
        final HostList own = HostList.initial(CLUSTER, hosts(0));
        start(0, state(Status.STARTING, own, plan.plan(), List.of(plan), ProxyState.NONE));
    }

    private HostList planOf(final List<String> target) {
        return HostList.initial(CLUSTER, hosts(0)).resized(1, target);
    }

    private static HostState state(
            final Status status,
            final HostList list,
            final long decided,
            final List<HostList> plans,
            final ProxyState proxy) {
        return new HostState(
                list, status, FeatureLevel.SUPPORTED, 0, decided, false, SECRET_FILE + "[1]", plans, proxy);
    }

    private void start(final int host, final HostState state) {
        start(host, () -> state);
    }

    private void start(final int host, final Supplier<HostState> state) {
        servers.add(new ControlServer(
                "127.0.0.1",
                port + host * PORTS_APART,
                () -> KEYS,
                StoredSealing.fixed(KEYS, Sealing.State.SEALED),
                (request, message) -> respond(request, state.get()),
                () -> new byte[0],
                new RecordingListener()));
    }

    private static ControlClient clientWith(final String secretFile) {
        return new ControlClient(() -> KEYS, StoredSealing.fixed(KEYS, Sealing.State.PENDING), secretFile);
    }

    private static Message respond(final Request request, final HostState state) {
        if (request != Request.STATE) {
            throw new AssemblyException(FailureKind.REFUSED, HAS_BEGUN);
        }
        return state.toMessage();
    }

    private List<String> hosts(final int... hosts) {
        return IntStream.of(hosts).mapToObj(this::address).toList();
    }

    private String address(final int host) {
        return "127.0.0.1:" + (port + host * PORTS_APART);
    }
}
