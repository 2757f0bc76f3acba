package io.fencegate.verification.scenario.script;

import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.history.HistoryHeader;
import io.fencegate.verification.history.Transport;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A parsed scenario file.
 *
 * <p>Immutable; any thread.
 *
 * @param name of the file
 * @param fixtures on which it can be played
 * @param head what the lines before the first step tell, by name
 * @param lines its steps
 */
public record Scenario(String name, Set<FixtureKind> fixtures, Map<String, String> head, List<Step> lines) {
    /** Head line: where it can be played; everywhere if there is none. */
    public static final String FIXTURES = "fixtures";

    /** Head line: why it cannot be played everywhere. */
    public static final String WHY = "why";

    /** Head line: the running clients speak the wire by hand, not through the library; and why. */
    public static final String BY_HAND = "by hand";

    /** Head line: grants bear no seals, and why. */
    public static final String NO_SEALS = "no seals";

    /** Head line: the gateway's disk has no space for writes, and why. */
    public static final String NO_SPACE = "no space";

    /** Resources that the gateway of a scenario has room for. */
    public static final int RESOURCES_MAX = 8;

    /** Longest payload that it takes, in bytes. */
    public static final int PAYLOAD_LENGTH_MAX = 64;

    /** Head line: how many nodes the running sequencer has; one if there is none. */
    public static final String NODES = "sequencer nodes";

    /** Freezes the parts. */
    public Scenario {
        fixtures = Set.copyOf(fixtures);
        head = Map.copyOf(head);
        lines = List.copyOf(lines);
    }

    /** Whether clients of the running gateway speak the wire by hand. @return true if the library would not say this */
    public boolean isByHand() {
        return head.containsKey(BY_HAND);
    }

    /** Whether sequencer and gateway share a key. @return true unless the head says otherwise */
    public boolean isSealed() {
        return !head.containsKey(NO_SEALS);
    }

    /** Whether the gateway's journal has room for writes. @return true unless the head says otherwise */
    public boolean hasSpace() {
        return !head.containsKey(NO_SPACE);
    }

    /** Nodes of the running sequencer. @return 1 or 3 */
    public int sequencerNodes() {
        return Integer.parseInt(head.getOrDefault(NODES, "1"));
    }

    /** What checkers must know of this scenario. @return the header of its history */
    public HistoryHeader header() {
        final boolean hasLateMessages = lines.stream().anyMatch(line -> line.mode() == Step.Mode.HOLD_BACK);
        return new HistoryHeader(
                Durability.PROCESS, isSealed(), hasLateMessages ? Transport.DATAGRAM : Transport.STREAM);
    }

    /**
     * Whether something happens in this scenario at some time.
     *
     * @param action what may happen
     * @return true if so
     */
    public boolean hasAction(final Action.Kind action) {
        return lines.stream().anyMatch(line -> line.action() == action);
    }

    /**
     * Whether what an actor says to the sequencer is lost on its way at some time.
     *
     * @param actor of this scenario
     * @return true if so
     */
    public boolean isEverCutOff(final String actor) {
        return lines.stream()
                .anyMatch(
                        line -> line.action() == Action.Kind.CUT && line.actor().equals(actor));
    }
}
