package io.fencegate.verification.scenario.script;

import io.fencegate.verification.scenario.script.Step.Mode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads scenarios. One line a step, {@code #} starts a comment. The head comes first: where the scenario can be played, and why
 * not everywhere.
 *
 * <pre>
 *   fixtures: direct simulator
 *   why: a cluster that runs cannot be made to lose what it acknowledged
 *   by hand: a write arrives late                running clients speak the wire without the library
 *   no seals: two lives of a sequencer …         sequencer and gateway share no key
 *   no space: the disk is full                   the gateway's journal has room for fences alone
 *   sequencer nodes: 3
 *
 *   A acquire orders ttl=300 wait=5000 -> GRANTED token=33          also QUEUED place=1, DENIED token=33 holder=B …
 *   A await -> GRANTED token=34                                     how what was queued ended
 *   A renew -> RENEWED                                              also release, revoke, describe
 *   A open -> OPENED sequence=0 lastToken=33 lastSequence=2
 *   A write 1 "x" token=33 -> ACCEPTED
 *   A write 2 "y" crc=bad -> CORRUPT_PAYLOAD                        damaged on its way
 *   A read -> FOUND token=33 sequence=1 payload="x"
 *   A read-by-handle -> FOUND token=33           as the gateway numbers the resource
 *   hold back: A write 2 "y"                     it arrives later, by
 *   deliver: A write 2 "y" -> STALE_TOKEN fence=34
 *   lose the answer: A write 2 "y"               it is done, and A does not hear of it
 *   send: A open                                 the gateway reads it, and its answer comes later, by
 *   hear: A open -> OPENED
 *   the disk stalls, the disk goes on            in between no fence is synced
 *   A pauses, A resumes, A crashes
 *   A2 gets the ticket of A                      a further process of the same holder
 *   M forges orders token=33+1 seal=A            with A's seal; without seal=, with one that it guessed
 *   A is cut off from the sequencer, A reaches the sequencer again
 *   wait until lease of A ends
 *   gateway stops, gateway starts, gateway restarts, no fence fits any more
 *   sequencer stops, sequencer starts, sequencer restarts, sequencer elects another leader,
 *   sequencer forgets the last grant, sequencer loses everything
 *   journal -> 33/1 "x", 34/1 "z"                last line: the accepted writes of the resource
 * </pre>
 *
 * A resource that is not named is the one named last. Under which token an actor acts that does not say so is the one of
 * the grant it was told last. The number of a token is a name: it stands for the token that was told where it comes up
 * first, and tokens are in the order of their names. Of each answer only what is written is compared.
 */
public final class ScenarioParser {
    private static final Pattern HEAD = Pattern.compile("([a-z ]+):\\s*(.+)");
    private static final Set<String> HEADS = Set.of(
            Scenario.FIXTURES, Scenario.WHY, Scenario.BY_HAND, Scenario.NO_SEALS, Scenario.NO_SPACE, Scenario.NODES);
    private static final Pattern WORD = Pattern.compile("[^\\s\"]*\"[^\"]*\"|\\S+");
    private static final Pattern RESOURCE = Pattern.compile("[a-z][a-z0-9/_-]*");
    private static final String ARROW = "->";
    private static final String ACTOR = "([A-Z]\\w*)";
    private static final Map<String, List<Action.Kind>> ACTIONS = actions();
    private static final Map<String, Mode> MODES = Map.of(
            "hold back",
            Mode.HOLD_BACK,
            "deliver",
            Mode.DELIVER,
            "lose the answer",
            Mode.LOSE_ANSWER,
            "send",
            Mode.SEND,
            "hear",
            Mode.HEAR);
    private static final String DAMAGED = "crc=bad";
    private static final Set<String> VALUES = Set.of("token", "ttl", "wait", "seal", "crc");

    private final String name;
    private final Map<String, String> head = new LinkedHashMap<>();
    private final List<Step> lines = new ArrayList<>();
    private String place;
    private String resource = "";

    private ScenarioParser(final String name) {
        this.name = name;
    }

    /**
     * Reads a scenario.
     *
     * @param name of its file, for messages
     * @param text its lines
     * @return the scenario
     * @throws ScenarioException at the first line that says nothing known
     */
    public static Scenario parse(final String name, final List<String> text) {
        return new ScenarioParser(name).parse(text);
    }

    private Scenario parse(final List<String> text) {
        for (int i = 0; i < text.size(); i++) {
            place = name + ":" + (i + 1) + ": " + text.get(i).strip();
            final String line =
                    text.get(i).replaceFirst("(^|\\s)#\\s.*$|^#$", "").strip();
            if (!line.isEmpty() && !isHead(line)) {
                parseLine(line);
            }
        }
        final Set<FixtureKind> fixtures = EnumSet.noneOf(FixtureKind.class);
        for (final String fixture :
                head.getOrDefault(Scenario.FIXTURES, "direct simulator real").split("\\s+")) {
            fixtures.add(FixtureKind.valueOf(fixture.toUpperCase(Locale.ROOT)));
        }
        if (fixtures.size() < FixtureKind.values().length != head.containsKey(Scenario.WHY)) {
            throw new ScenarioException(name, "a scenario says 'why:' it is not played on all fixtures, and only then");
        }
        if (lines.isEmpty() || lines.get(lines.size() - 1).mode() != Mode.JOURNAL) {
            throw new ScenarioException(name, "a scenario ends with what the journal holds: 'journal -> …'");
        }
        return new Scenario(name, fixtures, head, lines);
    }

    private boolean isHead(final String line) {
        final Matcher matcher = HEAD.matcher(line);
        if (!lines.isEmpty() || !matcher.matches() || !HEADS.contains(matcher.group(1))) {
            return false;
        }
        if (head.put(matcher.group(1), matcher.group(2)) != null) {
            throw error("said twice");
        }
        return true;
    }

    private void parseLine(final String line) {
        if (!lines.isEmpty() && lines.get(lines.size() - 1).mode() == Mode.JOURNAL && !line.startsWith("journal")) {
            throw error("the journal is the end of a scenario");
        }
        final String[] sides = line.split("\\s+" + ARROW + "\\s+", 2);
        if (sides[0].matches("journal( of .+)?")) {
            resource = sides[0].equals("journal") ? resource : sides[0].substring("journal of ".length());
            add(Mode.JOURNAL, null, null, new String[] {"", ""}, Map.of(), answer(sides), Map.of());
            return;
        }
        for (final Map.Entry<String, List<Action.Kind>> action : ACTIONS.entrySet()) {
            final Matcher matcher = Pattern.compile(action.getKey()).matcher(line);
            if (matcher.matches()) {
                final String actor = matcher.groupCount() > 0 ? matcher.group(1) : "";
                final String other = matcher.groupCount() > 1 ? matcher.group(2) : "";
                action.getValue().forEach(kind -> happen(kind, actor, other));
                return;
            }
        }
        parseCall(sides);
    }

    private void happen(final Action.Kind kind, final String actor, final String other) {
        add(Mode.HAPPEN, null, kind, new String[] {actor, other}, Map.of(), null, Map.of());
    }

    private void parseCall(final String[] sides) {
        final int colon = sides[0].indexOf(':');
        final Mode mode = colon < 0 ? Mode.ASK : MODES.get(sides[0].substring(0, colon));
        if (mode == null) {
            throw error("nothing begins like this");
        }
        final List<String> words = words(sides[0].substring(colon + 1));
        if (words.size() < 2 || !words.get(0).matches(ACTOR)) {
            throw error("this says nothing known");
        }
        final Map<String, String> values = new LinkedHashMap<>();
        for (final String word : words.subList(2, words.size())) {
            value(word, values);
        }
        if (words.get(1).equals("forges")) {
            final String other = values.getOrDefault("seal", "");
            add(Mode.HAPPEN, null, Action.Kind.FORGES, new String[] {words.get(0), other}, values, null, Map.of());
            return;
        }
        final Call.Kind kind = Arrays.stream(Call.Kind.values())
                .filter(each ->
                        each.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(words.get(1)))
                .findFirst()
                .orElseThrow(() -> error("nobody can do this"));
        if (resource.isEmpty()) {
            throw error("no resource was named yet");
        }
        if ((mode == Mode.SEND || mode == Mode.HEAR) && kind != Call.Kind.OPEN) {
            throw error("only an open waits for the disk");
        }
        final boolean isAnswered = mode == Mode.ASK || mode == Mode.DELIVER || mode == Mode.HEAR;
        if (isAnswered != (sides.length == 2)) {
            throw error(isAnswered ? "what is answered?" : "nobody hears an answer here");
        }
        final List<String> answer = isAnswered ? words(sides[1]) : List.of();
        final Map<String, String> fields = new LinkedHashMap<>();
        answer.stream().skip(1).forEach(word -> put(word, fields));
        final String[] actors = {words.get(0), ""};
        add(mode, kind, null, actors, values, isAnswered ? answer.get(0) : null, fields);
    }

    private void value(final String word, final Map<String, String> values) {
        if (word.startsWith("\"")) {
            put("payload=" + word, values);
        } else if (word.matches("\\d+")) {
            put("sequence=" + word, values);
        } else if (RESOURCE.matcher(word).matches()) {
            resource = word;
        } else {
            put(word, values);
            if (!VALUES.contains(word.substring(0, word.indexOf('=')))
                    || word.startsWith("crc=") && !word.equals(DAMAGED)) {
                throw error("no such value: " + word);
            }
        }
    }

    private void put(final String word, final Map<String, String> pairs) {
        final int equals = word.indexOf('=');
        if (equals < 1) {
            throw error("no name=value: " + word);
        }
        final String value = word.substring(equals + 1);
        final boolean isQuoted = value.startsWith("\"");
        if (pairs.put(word.substring(0, equals), isQuoted ? value.substring(1, value.length() - 1) : value) != null) {
            throw error("said twice: " + word);
        }
    }

    private String answer(final String[] sides) {
        if (sides.length < 2) {
            throw error("what is answered?");
        }
        return sides[1];
    }

    private void add(
            final Mode mode,
            final Call.Kind call,
            final Action.Kind action,
            final String[] actors,
            final Map<String, String> values,
            final String expected,
            final Map<String, String> fields) {
        lines.add(new Step(place, mode, call, action, actors[0], actors[1], resource, values, expected, fields));
    }

    private ScenarioException error(final String error) {
        return new ScenarioException(place, error);
    }

    private static List<String> words(final String text) {
        final List<String> words = new ArrayList<>();
        final Matcher matcher = WORD.matcher(text);
        while (matcher.find()) {
            words.add(matcher.group());
        }
        return words;
    }

    private static Map<String, List<Action.Kind>> actions() {
        final Map<String, List<Action.Kind>> actions = new LinkedHashMap<>();
        actions.put(ACTOR + " pauses", List.of(Action.Kind.PAUSES));
        actions.put(ACTOR + " resumes", List.of(Action.Kind.RESUMES));
        actions.put(ACTOR + " crashes", List.of(Action.Kind.CRASHES));
        actions.put(ACTOR + " gets the ticket of " + ACTOR, List.of(Action.Kind.GETS_TICKET));
        actions.put(ACTOR + " is cut off from the sequencer", List.of(Action.Kind.CUT));
        actions.put(ACTOR + " reaches the sequencer again", List.of(Action.Kind.JOINED));
        actions.put("wait until lease of " + ACTOR + " ends", List.of(Action.Kind.LEASE_ENDS));
        actions.put("gateway stops", List.of(Action.Kind.GATEWAY_STOPS));
        actions.put("gateway starts", List.of(Action.Kind.GATEWAY_STARTS));
        actions.put("gateway restarts", List.of(Action.Kind.GATEWAY_STOPS, Action.Kind.GATEWAY_STARTS));
        actions.put("the disk stalls", List.of(Action.Kind.DISK_STALLS));
        actions.put("the disk goes on", List.of(Action.Kind.DISK_GOES_ON));
        actions.put("no fence fits any more", List.of(Action.Kind.FENCES_FILL_DISK));
        actions.put("sequencer stops", List.of(Action.Kind.SEQUENCER_STOPS));
        actions.put("sequencer starts", List.of(Action.Kind.SEQUENCER_STARTS));
        actions.put("sequencer restarts", List.of(Action.Kind.SEQUENCER_STOPS, Action.Kind.SEQUENCER_STARTS));
        actions.put("sequencer elects another leader", List.of(Action.Kind.LEADER_CHANGES));
        actions.put("sequencer forgets the last grant", List.of(Action.Kind.GRANT_LOST));
        actions.put("sequencer loses everything", List.of(Action.Kind.ALL_LOST));
        return actions;
    }
}
