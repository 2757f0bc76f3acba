package io.fencegate.app.request;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.HolderText;
import io.fencegate.client.lease.LeaseCalls;
import io.fencegate.client.query.ListQuery;
import io.fencegate.client.query.WaitersQuery;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.LeaseInfo;
import io.fencegate.client.session.lease.WaiterInfo;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.access.HolderIdentity;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate leases}: lists the current leases, their holders and their waiters. */
@Command(
        name = "leases",
        description = {
            "List current leases with their holders, ages and waiters.",
            "Each lease is followed by its waiters in order. Their AGE is the time for which they have waited."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate leases orders",
            "  $ fencegate leases orders/ --json",
            "",
            "Exit codes: 0 success; 1 refused; 2 invalid usage; 3 sequencer unreachable."
        })
public final class LeasesCommand extends ClientCommand {
    private static final String ROW = "%-32s  %-16s  %-28s  %7s  %11s  %7s  %-12s  %s";
    private static final int PAGE_SIZE = 1000;

    @Mixin
    private PrefixArgument prefix;

    public LeasesCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    protected void prepare() {
        prefix.check(terminal());
    }

    @Override
    protected int execute(final FencegateClient client) {
        if (!json()) {
            terminal()
                    .print(String.format(
                            ROW, "RESOURCE", "HOLDER", "TOKEN", "AGE", "REMAINING", "WAITERS", "PRINCIPAL", "LABEL"));
        }
        final LeaseCalls calls = client.leaseCalls();
        String after = "";
        while (after != null) {
            final List<LeaseInfo> page = calls.call(new ListQuery(prefix.text(), after, PAGE_SIZE)).stream()
                    .map(InspectedLease::info)
                    .toList();
            for (final LeaseInfo lease : page) {
                print(
                        lease,
                        lease.waiters() == 0
                                ? List.of()
                                : calls.call(new WaitersQuery(lease.name())).waiters());
            }
            after = page.size() < PAGE_SIZE ? null : page.get(PAGE_SIZE - 1).name();
        }
        return ExitCode.DONE.code();
    }

    private void print(final LeaseInfo lease, final List<WaiterInfo> queue) {
        final int waiters = queue.size();
        final ObjectNode json = Formats.putToken(Json.object().put("resource", lease.name()), lease.token())
                .put("clientId", Formats.clientId(lease.clientId()))
                .put("remainingMs", lease.remainingMs())
                .put("waiters", waiters);
        Formats.putIdentity(json, lease.identity());
        lease.ageMs().ifPresent(ageMs -> json.put("ageMs", ageMs));
        json.putArray("queue").addAll(queue.stream().map(LeasesCommand::jsonOf).toList());
        print(
                json,
                String.format(
                        ROW,
                        NameText.printable(lease.name()),
                        Formats.clientId(lease.clientId()),
                        Formats.token(lease.token()),
                        lease.ageMs().isPresent() ? textOf(lease.ageMs().getAsLong()) : "-",
                        lease.remainingMs() + " ms",
                        waiters,
                        principalOf(lease.identity()),
                        labelOf(lease.identity())));
        if (!json()) {
            printWaiters(queue);
        }
    }

    private void printWaiters(final List<WaiterInfo> queue) {
        for (int i = 0; i < queue.size(); i++) {
            final WaiterInfo waiter = queue.get(i);
            final String row = String.format(
                    ROW,
                    "  waiter " + (i + 1) + (waiter.isConnected() ? "" : " (disconnected)"),
                    Formats.clientId(waiter.clientId()),
                    "-",
                    textOf(waiter.waitedMs()),
                    "-",
                    "-",
                    principalOf(waiter.identity()),
                    labelOf(waiter.identity()));
            terminal().print(NameText.printable(row));
        }
    }

    private static ObjectNode jsonOf(final WaiterInfo waiter) {
        final ObjectNode json = Json.object()
                .put("clientId", Formats.clientId(waiter.clientId()))
                .put("waitedMs", waiter.waitedMs())
                .put("connected", waiter.isConnected());
        return Formats.putIdentity(json, waiter.identity());
    }

    /** Returns the two largest units, such as 3m05s. */
    private static String textOf(final long ageMs) {
        final Duration age = Duration.ofMillis(ageMs);
        if (age.toDays() > 0) {
            return String.format(Locale.ROOT, "%dd%02dh", age.toDays(), age.toHoursPart());
        }
        if (age.toHours() > 0) {
            return String.format(Locale.ROOT, "%dh%02dm", age.toHours(), age.toMinutesPart());
        }
        return age.toMinutes() > 0
                ? String.format(Locale.ROOT, "%dm%02ds", age.toMinutes(), age.toSecondsPart())
                : age.toSeconds() + "s";
    }

    private static String principalOf(final HolderIdentity identity) {
        return identity.principal().isNamed() ? identity.principal().name() : "-";
    }

    private static String labelOf(final HolderIdentity identity) {
        return identity.label().isEmpty() ? "-" : HolderText.quote(identity.label());
    }
}
