package io.fencegate.assembly.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.assembly.start.BootstrapFacts.Kind;
import io.fencegate.assembly.start.NodeFacts.Node;
import io.fencegate.assembly.start.NodeFacts.Scope;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which layouts and Raft directories may start, and when a new sequencer may form. */
class DirectoryRulesTest {
    /** A count is written as stored/asked. */
    @ParameterizedTest(name = "{0} | {1} | {2} | {3} | {4}")
    @CsvSource(delimiter = '|', textBlock = """
            SINGLE     | -                             | 0/1 | 0/0 | 0/1 | FITS
            SINGLE     | SPLIT_PLAN                    | 1/2 | 0/0 | 1/1 | REFUSE_UNFINISHED_SPLIT
            SINGLE     | LOST_PARTITION                | 1/2 | 0/0 | 1/1 | REFUSE_PARTITION_COUNT
            SINGLE     | LOST_PARTITION                | 2/2 | 0/0 | 1/1 | REFUSE_LOST_PARTITION
            SINGLE     | MEMBER_JOURNAL                | 1/1 | 0/0 | 0/0 | REFUSE_MEMBERS_AS_SINGLE
            SINGLE     | -                             | 1/1 | 3/0 | 1/1 | REFUSE_MEMBERS_AS_SINGLE
            REPLICATED | MEMBER_JOURNAL                | 1/1 | 3/5 | 1/1 | REFUSE_MEMBER_COUNT
            REPLICATED | MEMBER_JOURNAL                | 1/1 | 3/0 | 0/0 | FITS
            REPLICATED | PARTIAL_IMPORT SINGLE_JOURNAL | 1/1 | 0/3 | 1/1 | REFUSE_UNFINISHED_IMPORT
            REPLICATED | SINGLE_JOURNAL                | 1/1 | 0/3 | 1/1 | REFUSE_SINGLE_AS_MEMBER
            REPLICATED | SINGLE_JOURNAL MEMBER_JOURNAL | 1/1 | 0/3 | 1/1 | FITS
            NONE       | -                             | 0/0 | 0/0 | 3/1 | REFUSE_NODE_COUNT
            """)
    void decidesAboutALayout(
            final LayoutFacts.Kind kind,
            final String contents,
            final String partitions,
            final String members,
            final String nodes,
            final LayoutFacts.Decision expected) {
        final Set<LayoutFacts.Content> found = Stream.of(LayoutFacts.Content.values())
                .filter(content -> contents.contains(content.name()))
                .collect(Collectors.toSet());

        assertEquals(
                expected,
                StartRules.decide(new LayoutFacts(kind, found, count(partitions), count(members), count(nodes))));
    }

    @ParameterizedTest(name = "{0} | {1} | may bootstrap: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            ALL_NODES      | empty empty empty  | true  | START
            ALL_NODES      | empty empty empty  | false | REFUSE_NOT_CREATED
            ALL_NODES      | empty log empty    | false | START
            ALL_NODES      | copy log log       | false | START
            ALL_NODES      | copy log empty     | false | START
            ALL_NODES      | copy copy log      | true  | REFUSE_COPY
            ALL_NODES      | copy empty empty   | true  | REFUSE_COPY
            ALL_NODES      | log proof log      | true  | REFUSE_ROLLED_BACK
            ONLY_NODE      | empty              | true  | START
            ONLY_NODE      | empty              | false | AWAIT_CREATION
            ONLY_NODE      | log                | false | START
            ONLY_NODE      | copy               | true  | REFUSE_COPY
            ONLY_NODE      | proof              | true  | REFUSE_ROLLED_BACK
            ONE_OF_SEVERAL | empty              | false | START
            ONE_OF_SEVERAL | copy               | true  | AWAIT_MAJORITY
            ONE_OF_SEVERAL | proof              | true  | REFUSE_ROLLED_BACK
            """)
    void decidesAboutDirectories(
            final Scope scope,
            final String directories,
            final boolean mayBootstrap,
            final NodeFacts.Decision expected) {
        final List<Node> nodes = Stream.of(directories.split(" "))
                .map(word -> new Node(!word.equals("empty"), word.equals("copy"), word.equals("proof")))
                .toList();

        assertEquals(expected, StartRules.decide(new NodeFacts(scope, nodes, () -> mayBootstrap)));
    }

    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(delimiter = '|', textBlock = """
            SEQUENCER            | first                  | REFUSE_NOT_CREATED
            SEQUENCER            | first requested        | ALLOW
            SEQUENCER            | first delay            | ALLOW
            SEQUENCER            | other                  | ALLOW
            HOST                 | first                  | REFUSE_NOT_CREATED
            HOST                 | first delay            | REFUSE_NOT_CREATED
            HOST                 | first requested        | ALLOW
            HOST                 | other                  | ALLOW
            HOST                 | other served           | REFUSE_LOG_LOST
            HOST                 | first requested served | REFUSE_LOG_LOST
            HOST                 | other served delay     | ALLOW
            RESTORED_HOST        | first served           | ALLOW
            BESIDE_RESTORED_HOST | first                  | ALLOW
            BESIDE_RESTORED_HOST | first requested        | REFUSE_DATA_BESIDE_RESTORE
            BESIDE_RESTORED_HOST | other served delay     | REFUSE_DATA_BESIDE_RESTORE
            """)
    void decidesAboutANewSequencer(final Kind kind, final String words, final BootstrapFacts.Decision expected) {
        final BootstrapFacts facts = new BootstrapFacts(
                kind,
                words.contains("first"),
                words.contains("requested"),
                words.contains("delay"),
                words.contains("served"));

        assertEquals(expected, StartRules.decide(facts));
    }

    private static LayoutFacts.Count count(final String text) {
        final String[] numbers = text.split("/");
        return new LayoutFacts.Count(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
    }
}
