package io.fencegate.verification.scenario.real;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.Threading;
import io.fencegate.testsupport.Await;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.scenario.Fixture;
import io.fencegate.verification.scenario.JournalRecord;
import io.fencegate.verification.scenario.Response;
import io.fencegate.verification.scenario.script.Action;
import io.fencegate.verification.scenario.script.Call;
import io.fencegate.verification.scenario.script.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** Runs scenarios on a real gateway and sequencer. Clients use the library, unless the scenario says "by hand". */
final class RealFixture implements Fixture {
    private static final long GUESSED_SEAL = 0x5EA1_5EA1_5EA1_5EA1L;
    /** Half of the gateway's table is theirs. */
    private static final int FILLERS = 4;

    private static final Duration PATIENT = Duration.ofSeconds(40);
    private static final Duration IMPATIENT = Duration.ofMillis(500);
    private static final Duration ATTEMPT = Duration.ofMillis(300);

    private final Scenario scenario;
    private final History history;
    private final long beginNs = System.nanoTime();
    private final SharedServers shared;
    private final RealSequencer sequencer;
    private final RealGateway gateway;
    private final SyncStall stall = new SyncStall();
    private final GatewayChannels channels;
    private final String prefix;
    private final Map<String, Long> clientIds = new HashMap<>();
    private final Map<String, RealActor> actors = new HashMap<>();
    private final Map<String, Relay> relays = new HashMap<>();
    private final Map<String, Integer> handles = new HashMap<>();
    private final Set<String> cutOff = new HashSet<>();
    private final FencegateClient observer;
    private long lives = 1;

    RealFixture(final SharedServers shared, final Scenario scenario, final GatewayChannels channels) {
        this.shared = shared;
        this.scenario = scenario;
        history = new History(scenario.header());
        this.channels = channels;
        prefix = scenario.name().replace(".txt", "/") + (channels.endpoints().udpRequests() == null ? "" : "udp/");
        final SealKey.Source keys = scenario.isSealed() ? SharedServers.KEYS : SealKey.Source.of();
        sequencer = shared.sequencer(scenario);
        gateway = new RealGateway(
                shared.aeronDirectoryName(),
                channels.endpoints(),
                shared.directory().resolve("journal-" + prefix.replace('/', '-')),
                keys,
                scenario.hasSpace(),
                scenario.hasAction(Action.Kind.DISK_STALLS) ? stall.threading() : Threading.SHARED);
        observer = connect(0x0B5E_7E37L, sequencer.ingressEndpoints(), PATIENT);
    }

    @Override
    public Response call(final Call response) {
        final Call call = renamed(response);
        final RealActor actor = actor(call.actor());
        if (call.kind().isForSequencer()) {
            return sequencer.isUp() && !cutOff.contains(call.actor()) ? actor.ask(call) : askInVain(actor, call);
        }
        if (!gateway.isUp()) {
            return Response.of(Response.UNANSWERED);
        }
        return switch (call.kind()) {
            case OPEN -> actor.gatewayClient().open(actor.ticket(call.resource(), call.token()));
            case WRITE -> actor.gatewayClient().write(call);
            default -> actor.gatewayClient().read(call);
        };
    }

    /** What is held back is said when it is to arrive: nobody can tell that from a late message. */
    @Override
    public void holdBack(final Call call) {
        actor(call.actor());
    }

    @Override
    public Response deliver(final Call call) {
        return call(call);
    }

    @Override
    public void loseAnswer(final Call call) {
        call(call);
    }

    @Override
    public Supplier<Response> sendOpen(final Call call) {
        final RealActor actor = actor(call.actor());
        if (actor.gatewayClient() instanceof WireClient hand) {
            return hand.sendOpen(actor.ticket(prefix + call.resource(), call.token()));
        }
        throw new IllegalArgumentException("only a scenario that is told by hand can play this: call=" + call);
    }

    @Override
    public void happen(final Action action) {
        switch (action.kind()) {
            case PAUSES, RESUMES -> {
                // Who is paused is not polled: nothing of it runs.
            }
            case CRASHES -> {
                CloseHelper.close(actors.remove(action.actor()));
                clientIds.remove(action.actor());
            }
            case GETS_TICKET -> {
                clientIds.put(action.actor(), clientId(action.other()));
                actor(action.other()).tickets().values().forEach(actor(action.actor())::keep);
            }
            case FORGES -> forge(action);
            case CUT -> {
                cutOff.add(action.actor());
                relays.get(action.actor()).cut();
            }
            case JOINED -> {
                cutOff.remove(action.actor());
                relays.get(action.actor()).join();
            }
            case LEASE_ENDS ->
                Await.until(
                        "a lease is over",
                        () -> observer.describe(prefix + action.resource()).token() != action.token());
            case GATEWAY_STOPS -> {
                gateway.stop();
                actors.values().forEach(actor -> actor.gatewayClient().onGatewayStopped());
            }
            case GATEWAY_STARTS -> gateway.start();
            case DISK_STALLS -> stall.begin();
            case DISK_GOES_ON -> stall.end();
            case FENCES_FILL_DISK -> fillDisk();
            case SEQUENCER_STOPS -> sequencer.stop();
            case SEQUENCER_STARTS -> sequencer.start();
            case LEADER_CHANGES -> sequencer.changeLeader();
            case ALL_LOST -> {
                sequencer.loseEverything();
                history.add(Event.at(nowNs(), "sequencer", EventKind.LIFE_BEGAN).position(++lives));
            }
            default -> throw new IllegalArgumentException("a running system cannot play this: action=" + action);
        }
    }

    @Override
    public long clientId(final String actor) {
        return clientIds.computeIfAbsent(
                actor, any -> ThreadLocalRandom.current().nextLong());
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public long nowNs() {
        return System.nanoTime() - beginNs;
    }

    @Override
    public List<JournalRecord> journal() {
        CloseHelper.closeAll(actors.values());
        actors.clear();
        gateway.stop();
        return gateway.journal().stream()
                .filter(record -> record.resource().startsWith(prefix))
                .map(this::renamed)
                .toList();
    }

    @Override
    public void close() {
        final List<AutoCloseable> all = new ArrayList<>(actors.values());
        all.addAll(relays.values());
        all.add(observer);
        all.add(stall::end);
        all.add(gateway);
        if (!shared.isShared(sequencer)) {
            all.add(sequencer);
        }
        CloseHelper.closeAll(all);
    }

    /** Several at a time: each open waits for the disk, and one sync does for all of them. */
    private void fillDisk() {
        final ExecutorService hands = Executors.newFixedThreadPool(FILLERS);
        try {
            final List<CompletableFuture<Void>> full = IntStream.range(0, FILLERS)
                    .mapToObj(hand -> CompletableFuture.runAsync(() -> fillDisk(hand), hands))
                    .toList();
            full.forEach(CompletableFuture::join);
        } finally {
            hands.shutdownNow();
        }
    }

    private void fillDisk(final int hand) {
        final String resource = hand + "x".repeat(ResourceName.LENGTH_MAX - 1);
        final long clientId = ThreadLocalRandom.current().nextLong();
        try (WireClient gatewayClient = new WireClient(shared.aeron(), channels, clientId, new HashMap<>())) {
            long token = Token.of(1, 1);
            while (gatewayClient
                    .open(new Grant(resource, token, clientId, 1, 0))
                    .word()
                    .equals(Verdict.OPENED.name())) {
                token++;
            }
        }
    }

    private Response askInVain(final RealActor actor, final Call call) {
        try (FencegateClient impatient = connect(actor.clientId(), endpoints(call.actor()), IMPATIENT)) {
            return actor.ask(impatient, call);
        }
    }

    private void forge(final Action action) {
        final long seal = action.other().isEmpty()
                ? GUESSED_SEAL
                : actor(action.other()).tickets().values().iterator().next().seal();
        final String resource = prefix + action.resource();
        actor(action.actor()).keep(new Grant(resource, action.token(), clientId(action.actor()), 1, seal));
    }

    private RealActor actor(final String name) {
        return actors.computeIfAbsent(name, any -> {
            final FencegateClient client = connect(clientId(name), endpoints(name), PATIENT);
            final GatewayClient gatewayClient = scenario.isByHand()
                    ? new WireClient(shared.aeron(), channels, clientId(name), handles)
                    : new LibraryClient(client);
            return new RealActor(clientId(name), client, gatewayClient);
        });
    }

    /** The way to the sequencer: through a relay for whom it will be cut. */
    private String endpoints(final String actor) {
        if (!scenario.isEverCutOff(actor)) {
            return sequencer.ingressEndpoints();
        }
        final String[] address =
                sequencer.ingressEndpoints().substring("0=".length()).split(":");
        final Relay relay = relays.computeIfAbsent(actor, any -> new Relay(address[0], Integer.parseInt(address[1])));
        return "0=localhost:" + relay.port();
    }

    private FencegateClient connect(final long clientId, final String endpoints, final Duration patience) {
        // After an open has timed out, the library takes NOT_OWNER for that open's effect, and opens again.
        final Duration attempt = scenario.hasAction(Action.Kind.GETS_TICKET) ? patience.dividedBy(2) : ATTEMPT;
        return FencegateClient.connect(ClientConfig.of(shared.aeronDirectoryName())
                .withClientId(clientId)
                .withSequencer(endpoints)
                .withGateway(channels.channel())
                .withTimeouts(patience.toNanos(), attempt.toNanos(), PATIENT.toNanos()));
    }

    private Call renamed(final Call call) {
        return new Call(
                call.actor(),
                call.kind(),
                prefix + call.resource(),
                call.token(),
                call.ttlMs(),
                call.waitMs(),
                call.sequence(),
                call.payload(),
                call.isDamaged());
    }

    private JournalRecord renamed(final JournalRecord record) {
        return new JournalRecord(
                record.resource().substring(prefix.length()),
                record.token(),
                record.clientId(),
                record.sequence(),
                record.payload(),
                record.generation(),
                record.position());
    }
}
