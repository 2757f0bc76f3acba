package io.fencegate.verification.scenario;

import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.verification.history.History;
import io.fencegate.verification.scenario.script.Action;
import io.fencegate.verification.scenario.script.Call;
import io.fencegate.verification.scenario.script.FixtureKind;
import io.fencegate.verification.scenario.script.Scenario;
import io.fencegate.verification.scenario.script.ScenarioException;
import io.fencegate.verification.scenario.script.Step;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs a scenario on a fixture, and compares each response with the expected one. One thread. */
public final class ScenarioRunner {
    private static final long TTL_DEFAULT_MS = 60_000;
    private static final Set<String> GRANTS = Set.of(LeaseVerdict.GRANTED.name(), LeaseVerdict.REVOKED.name());

    private final Scenario scenario;
    private final FixtureKind kind;
    private final Fixture fixture;
    private final Recorder recorder;
    private final TokenNames names = new TokenNames();
    private final Map<String, Map<String, Long>> granted = new HashMap<>();
    private final Map<Call, Supplier<Response>> answers = new HashMap<>();
    private final Set<String> paused = new HashSet<>();
    private List<JournalRecord> journal;

    private ScenarioRunner(final Scenario scenario, final FixtureKind kind, final Fixture fixture) {
        this.scenario = scenario;
        this.kind = kind;
        this.fixture = fixture;
        recorder = new Recorder(fixture);
    }

    /**
     * Runs a scenario on a new fixture, and returns its history.
     *
     * @throws ScenarioException at the first step that fails
     */
    public static History play(final Scenario scenario, final FixtureKind kind, final Fixture fixture) {
        return new ScenarioRunner(scenario, kind, fixture).play();
    }

    private History play() {
        for (final Step line : scenario.lines()) {
            step(line);
        }
        return fixture.history();
    }

    private void step(final Step line) {
        if (line.call() != null && paused.contains(line.actor())) {
            throw new ScenarioException(line.place(), "who is paused does nothing");
        }
        switch (line.mode()) {
            case HAPPEN -> happen(line);
            case JOURNAL -> compareJournal(line);
            case HOLD_BACK -> {
                final Call call = call(line);
                recorder.onUnderWay(call, recorder.onCall(call));
                fixture.holdBack(call);
            }
            case LOSE_ANSWER -> {
                final Call call = call(line);
                final long op = recorder.onCall(call);
                fixture.loseAnswer(call);
                recorder.onUnanswered(call, op);
            }
            case DELIVER -> {
                final Call call = call(line);
                hear(line, call, recorder.answered(call), fixture.deliver(call));
            }
            case SEND -> {
                final Call call = call(line);
                recorder.onUnderWay(call, recorder.onCall(call));
                answers.put(call, fixture.sendOpen(call));
            }
            case HEAR -> {
                final Call call = call(line);
                if (!answers.containsKey(call)) {
                    throw new ScenarioException(line.place(), "that was not sent");
                }
                hear(line, call, recorder.answered(call), answers.remove(call).get());
            }
            case ASK -> {
                final Call call = call(line);
                final long op = recorder.onCall(call);
                hear(line, call, op, fixture.call(call));
            }
            default -> throw new IllegalStateException("mode=" + line.mode());
        }
    }

    private void hear(final Step line, final Call call, final long op, final Response response) {
        recorder.onResponse(call, op, response);
        if (GRANTS.contains(response.word())) {
            grantsOf(call.actor()).put(call.resource(), response.tokenOf("token"));
        }
        final boolean isTrue = response.word().equals(line.expected())
                && line.fields().entrySet().stream()
                        .allMatch(field -> isTrue(field.getKey(), field.getValue(), response));
        if (!isTrue) {
            final String fields = line.fields().entrySet().stream()
                    .map(field -> " " + field.getKey() + "=" + field.getValue())
                    .collect(Collectors.joining());
            throw new ScenarioException(line.place(), kind, line.expected() + fields, describe(response));
        }
    }

    private boolean isTrue(final String field, final String value, final Response response) {
        if (response.tokens().containsKey(field)) {
            return names.isNamed(response.tokenOf(field), value);
        }
        if (response.clients().containsKey(field)) {
            final long clientId = value.equals("nobody") ? 0 : fixture.clientId(value);
            return response.clients().get(field) == clientId;
        }
        return value.equals(response.fields().get(field));
    }

    private String describe(final Response response) {
        final StringBuilder text = new StringBuilder(response.word());
        response.tokens()
                .forEach((name, token) ->
                        text.append(' ').append(name).append('=').append(names.describe(token)));
        response.clients()
                .forEach((name, clientId) ->
                        text.append(' ').append(name).append('=').append(actorOf(clientId)));
        response.fields()
                .forEach((name, value) ->
                        text.append(' ').append(name).append('=').append(value));
        return text.toString();
    }

    private String actorOf(final long clientId) {
        return scenario.lines().stream()
                .map(Step::actor)
                .filter(actor -> !actor.isEmpty() && fixture.clientId(actor) == clientId)
                .findFirst()
                .orElse("nobody");
    }

    private void happen(final Step line) {
        final String made = line.values().get("token");
        final long token = made != null
                ? names.resolve(line.place(), made)
                : grantsOf(line.actor()).getOrDefault(line.resource(), 0L);
        final Action action = new Action(line.action(), line.actor(), line.other(), line.resource(), token);
        recorder.onAction(action);
        fixture.happen(action);
        switch (action.kind()) {
            case PAUSES -> paused.add(action.actor());
            case RESUMES -> paused.remove(action.actor());
            case CRASHES -> granted.remove(action.actor());
            case GETS_TICKET -> granted.put(action.actor(), new HashMap<>(grantsOf(action.other())));
            case FORGES -> grantsOf(action.actor()).put(action.resource(), token);
            default -> {
                // Nothing that the actors know of.
            }
        }
    }

    private Call call(final Step line) {
        final Map<String, String> values = line.values();
        final String named = values.get("token");
        final long own = line.call() == Call.Kind.ACQUIRE || line.call() == Call.Kind.READ
                ? 0
                : grantsOf(line.actor()).getOrDefault(line.resource(), 0L);
        return new Call(
                line.actor(),
                line.call(),
                line.resource(),
                named == null ? own : names.resolve(line.place(), named),
                Long.parseLong(values.getOrDefault("ttl", String.valueOf(TTL_DEFAULT_MS))),
                Long.parseLong(values.getOrDefault("wait", "0")),
                Long.parseLong(values.getOrDefault("sequence", "0")),
                values.getOrDefault("payload", ""),
                values.containsKey("crc"));
    }

    private void compareJournal(final Step line) {
        if (journal == null) {
            journal = fixture.journal();
            recorder.onJournal(journal);
        }
        final String written = journal.stream()
                .filter(record -> record.isWrite() && record.resource().equals(line.resource()))
                .map(record -> names.name(record.token()) + "/" + record.sequence() + " \"" + record.payload() + "\"")
                .collect(Collectors.joining(", "));
        final String actual = written.isEmpty() ? "nothing" : written;
        if (!actual.equals(line.expected())) {
            throw new ScenarioException(line.place(), kind, line.expected(), actual);
        }
    }

    private Map<String, Long> grantsOf(final String actor) {
        return granted.computeIfAbsent(actor, any -> new HashMap<>());
    }
}
