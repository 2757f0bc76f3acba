package io.fencegate.assembly.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.assembly.start.StartDecision.Ask;
import io.fencegate.assembly.start.StartFacts.Directory;
import io.fencegate.assembly.start.StartFacts.Journal;
import io.fencegate.assembly.start.StartFacts.Member;
import io.fencegate.assembly.start.StartFacts.Registered;
import io.fencegate.assembly.start.StartFacts.Request;
import io.fencegate.assembly.start.StartFacts.Responses;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.checkin.TokenFloors;
import io.fencegate.journal.Floor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Runs the table {@code start-rules.txt}, whose header explains its columns. */
class StartRulesTest {
    private static final Floor NEW_FLOOR = new Floor(1000);

    /** The words of a cell. */
    private record Words(List<String> all) {
        Words(final String cell) {
            this(cell == null ? List.of() : List.of(cell.strip().split(" +")));
        }

        boolean has(final String word) {
            return all.contains(word);
        }

        long value(final String name, final long fallback) {
            return all.stream()
                    .filter(word -> word.startsWith(name + "="))
                    .mapToLong(word -> Long.parseLong(word.substring(name.length() + 1)))
                    .findFirst()
                    .orElse(fallback);
        }
    }

    @ParameterizedTest(name = "{0} | {1} | {2}")
    @CsvFileSource(resources = "/start-rules.txt", delimiter = '|')
    void decides(
            final String command,
            final String directories,
            final String registry,
            final String questions,
            final String expected) {
        final Request request = requestOf(new Words(command));
        final List<Words> cells =
                Stream.of(directories.split(";")).map(Words::new).toList();
        final List<Directory> known = cells.stream()
                .map(words -> directoryOf(words, request.isReplicated()))
                .toList();
        final List<String> asked = new ArrayList<>();

        Responses responses = Responses.NONE;
        StartDecision decision = StartRules.decide(new StartFacts(request, known, responses));
        while (decision instanceof Ask question && !asked.contains(question.name())) {
            asked.add(question.name());
            responses = switch (question) {
                case OBJECTIONS -> responses.with(objectionsOf(cells));
                case REGISTERED -> responses.with(registeredOf(new Words(registry)));
                case NEW_FLOOR -> responses.with(NEW_FLOOR);
            };
            decision = StartRules.decide(new StartFacts(request, known, responses));
        }

        assertEquals(expected, decision.toString().replaceAll("Floor\\[token=(-?\\d+)]", "$1"));
        assertEquals(new Words(questions).all(), asked);
    }

    private static Request requestOf(final Words command) {
        return new Request(
                new Floor(command.value("--floor", Floor.NOT_GIVEN.token())),
                command.has("--replace"),
                command.has("up"),
                command.has("--gateways") || command.has("--node"));
    }

    private static Directory directoryOf(final Words words, final boolean isMember) {
        final boolean hasJournal = !words.has("empty") && !words.has("gone");
        final boolean isReadable = hasJournal && !words.has("damaged");
        final boolean isIdentified = isReadable || words.has("gone");
        final Journal journal = new Journal(
                words.has("drill") ? TokenFloors.UNREACHABLE : words.value("floor", 0),
                () -> words.value("position", 0),
                words.has("copy"),
                words.has("bad-ceiling"));
        final boolean hasServed = isIdentified && !words.has("imported");
        final Member member = new Member(
                hasServed,
                hasServed && !words.has("no-log"),
                words.has("marked"),
                words.has("founding"),
                () -> words.value("pending", 0));
        return new Directory(
                hasJournal,
                isIdentified,
                isReadable ? Optional.of(journal) : Optional.empty(),
                () -> words.value("fence", 0),
                isMember ? member : Member.NONE);
    }

    private static Map<Integer, Objection> objectionsOf(final List<Words> directories) {
        final Map<Integer, Objection> objections = new HashMap<>();
        for (final Objection objection : Objection.values()) {
            for (int index = 0; index < directories.size(); index++) {
                if (directories.get(index).has(objection.name())) {
                    objections.put(index, objection);
                }
            }
        }
        return objections;
    }

    private static Registered registeredOf(final Words registry) {
        return new Registered(registry.value("fence", 0), registry.value("floor", Registered.UNKNOWN.floor()));
    }
}
