package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.lease.AccessRules;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Right;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate sequencer access}: lists or changes the access rules. */
@Command(
        name = "access",
        description = {
            "List or change the access rules.",
            "A rule gives rights (read, write, acquire, watch, revoke, operate) to one principal, or to * for"
                    + " everyone, on the resources with a given name prefix. acquire includes write, and write includes"
                    + " read. With no rules, everything is allowed."
                    + " Once a rule exists, every server denies what no rule allows."
        },
        footer = {
            "",
            "Examples:",
            "  $ fencegate sequencer access --credentials root.login",
            "  $ fencegate sequencer access allow alice orders/ acquire watch",
            "  $ fencegate sequencer access allow auditor '' read",
            "  $ fencegate sequencer access forbid '*' '' acquire",
            "",
            "Exit codes: 0 success; 1 refused (for example, the caller is not an operator, or the rules"
                    + " changed concurrently); 2 invalid usage; 3 sequencer unreachable."
        })
public final class AccessCommand extends ClientCommand {
    private static final String ROW = "%-24s  %-32s  %s";
    private static final int WORDS_BEFORE_RIGHTS = 3;

    @Parameters(
            arity = "0..*",
            paramLabel = "WORD",
            description = "allow or forbid, followed by PRINCIPAL, PREFIX ('' for all resources) and one or more"
                    + " rights. Omit to list the rules.")
    private String[] words = {};

    private boolean isAllowed;
    private AccessRule rule;

    public AccessCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    protected void prepare() {
        if (words.length == 0) {
            return;
        }
        isAllowed = words[0].equals("allow");
        if (!isAllowed && !words[0].equals("forbid") || words.length <= WORDS_BEFORE_RIGHTS) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "expected allow or forbid, a principal, a prefix and rights, for example:"
                            + " allow alice orders/ acquire watch");
        }
        int rights = 0;
        for (final String word : Arrays.asList(words).subList(WORDS_BEFORE_RIGHTS, words.length)) {
            for (final String label : word.split(",")) {
                rights |= right(label).bit();
            }
        }
        rule = new AccessRule(words[1], words[2], rights);
        if (!rule.isSound()) {
            throw new CommandException(ExitCode.USAGE, AccessRule.RULE);
        }
    }

    @Override
    protected int execute(final FencegateClient client) {
        final AccessRules rules = client.access().rules();
        if (rule == null) {
            list(rules);
            return ExitCode.DONE.code();
        }
        final long revision = isAllowed
                ? client.access().allow(rule, rules.revision())
                : client.access().forbid(rule, rules.revision());
        print(
                json(rule).put("allowed", isAllowed).put("revision", revision),
                (isAllowed ? "ALLOWED" : "FORBIDDEN") + " principal=" + rule.principal() + " prefix=" + rule.prefix()
                        + " rights=" + labels(rule.rights()) + " revision=" + revision);
        if (!isAllowed) {
            rules.rules().forEach(this::warnIfStillGiven);
        }
        return ExitCode.DONE.code();
    }

    /** Rights add up, so removing one has no effect while another rule or a wider right gives it. */
    private void warnIfStillGiven(final AccessRule before) {
        final boolean isOwn = before.principal().equals(rule.principal());
        final boolean isChanged = isOwn && before.prefix().equals(rule.prefix());
        final int left = isChanged ? before.rights() & ~rule.rights() : before.rights();
        final int given = Right.of(rule.rights()).stream()
                .filter(right -> right.isGivenBy(left))
                .mapToInt(Right::bit)
                .sum();
        final boolean applies = isOwn || before.principal().equals(AccessRule.EVERYBODY);
        if (given != 0 && applies && rule.prefix().startsWith(before.prefix())) {
            terminal()
                    .printNotice("warning: " + rule.principal() + " still has " + labels(given) + " through the rule:"
                            + " principal=" + before.principal() + " prefix=" + NameText.printable(before.prefix())
                            + " rights=" + labels(left));
        }
    }

    private void list(final AccessRules rules) {
        if (!json()) {
            terminal().print(String.format(ROW, "PRINCIPAL", "PREFIX", "RIGHTS"));
        }
        for (final AccessRule known : rules.rules()) {
            print(
                    json(known),
                    String.format(ROW, known.principal(), NameText.printable(known.prefix()), labels(known.rights())));
        }
        if (rules.rules().isEmpty()) {
            terminal().printNotice("no access rules are set: every client has all rights");
        }
    }

    private static ObjectNode json(final AccessRule known) {
        final List<String> labels =
                Right.of(known.rights()).stream().map(Right::label).toList();
        return Json.object()
                .put("principal", known.principal())
                .put("prefix", known.prefix())
                .set("rights", Json.strings(labels));
    }

    private static String labels(final int rights) {
        return Right.of(rights).stream().map(Right::label).collect(Collectors.joining(","));
    }

    private static Right right(final String label) {
        for (final Right right : Right.values()) {
            if (right.label().equals(label.toLowerCase(Locale.ROOT))) {
                return right;
            }
        }
        throw new CommandException(
                ExitCode.USAGE,
                "no such right: " + label + "; choose one of read, write, acquire, watch, revoke, operate");
    }
}
