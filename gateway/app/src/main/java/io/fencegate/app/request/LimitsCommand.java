package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.session.lease.SequencerLimits;
import io.fencegate.core.grant.LeaseLimit;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate sequencer limits}: shows or changes the limits of the lease table. */
@Command(
        name = "limits",
        description = {
            "Show or change the limits of the lease table.",
            "A change applies to all nodes at once and increments the revision."
                    + " Lowering a limit below current usage refuses new requests but ends nothing."
                    + " A higher limit takes more memory on every node as it is used."
        },
        footer = {
            "",
            "Examples:",
            "  $ fencegate sequencer limits",
            "  $ fencegate sequencer limits set leases=200000 clients=40000",
            "",
            "Exit codes: 0 success; 1 refused (for example, the caller is not an operator, or the limits"
                    + " changed concurrently); 2 invalid usage, or a value out of range; 3 sequencer unreachable."
        })
public final class LimitsCommand extends ClientCommand {
    private static final String SET = "set";

    @Parameters(
            arity = "0..*",
            paramLabel = "WORD",
            description = "set, followed by NAME=VALUE for each limit to change. Omit to show the limits.")
    private String[] words = {};

    private final Map<LeaseLimit, Long> wanted = new EnumMap<>(LeaseLimit.class);

    public LimitsCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    protected void prepare() {
        if (words.length == 0) {
            return;
        }
        if (!words[0].equals(SET) || words.length == 1) {
            throw new CommandException(ExitCode.USAGE, "expected set and NAME=VALUE, for example: set leases=200000");
        }
        for (final String word : List.of(words).subList(1, words.length)) {
            final String[] sides = word.split("=", 2);
            if (wanted.put(limit(sides[0]), value(word, sides)) != null) {
                throw new CommandException(ExitCode.USAGE, "limit given twice: " + sides[0]);
            }
        }
    }

    @Override
    protected int execute(final FencegateClient client) {
        final SequencerLimits current = client.limits().now();
        printLimits(wanted.isEmpty() ? current : client.limits().change(changed(current)));
        return ExitCode.DONE.code();
    }

    private SequencerLimits changed(final SequencerLimits current) {
        SequencerLimits changed = current;
        for (final Map.Entry<LeaseLimit, Long> one : wanted.entrySet()) {
            changed = changed.with(one.getKey(), one.getValue());
        }
        final String error = LeaseLimit.flaw(changed.values()::get);
        if (error != null) {
            throw new CommandException(ExitCode.USAGE, error);
        }
        return changed;
    }

    private void printLimits(final SequencerLimits limits) {
        final ObjectNode json = Json.object().put("revision", limits.revision());
        limits.values().forEach((limit, value) -> json.put(limit.label(), value));
        print(json);
    }

    private static LeaseLimit limit(final String label) {
        return Arrays.stream(LeaseLimit.values())
                .filter(limit -> limit.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        ExitCode.USAGE,
                        "no such limit: " + label + "; choose one of "
                                + Arrays.stream(LeaseLimit.values())
                                        .map(LeaseLimit::label)
                                        .collect(Collectors.joining(", "))));
    }

    private static long value(final String word, final String... sides) {
        try {
            return Long.parseLong(sides[sides.length - 1]);
        } catch (final NumberFormatException noNumber) {
            throw new CommandException(
                    ExitCode.USAGE, "not a whole number: " + word + "; expected NAME=VALUE, for example leases=200000");
        }
    }
}
