package io.fencegate.app.request;

import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.output.Formats;
import io.fencegate.assembly.output.JsonObject;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.HolderText;
import io.fencegate.client.session.lease.HeldLease;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.access.HolderIdentity;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code fencegate leases}: lists the current leases and their holders. */
@Command(
        name = "leases",
        description = "List current leases with their holders and waiter counts.",
        footer = {
            "",
            "Example:",
            "  $ fencegate leases orders",
            "  $ fencegate leases orders/ --json",
            "",
            "Exit codes: 0 success; 1 refused; 2 invalid usage; 3 sequencer unreachable."
        })
public final class LeasesCommand extends ClientCommand {
    private static final String ROW = "%-32s  %-16s  %-28s  %11s  %7s  %-12s  %s";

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
                            ROW, "RESOURCE", "HOLDER", "TOKEN", "REMAINING", "WAITERS", "PRINCIPAL", "LABEL"));
        }
        for (final HeldLease lease : client.leases(prefix.text())) {
            final HolderIdentity identity = lease.identity();
            final JsonObject json = Formats.putToken(new JsonObject().put("resource", lease.resource()), lease.token())
                    .put("clientId", Formats.clientId(lease.holder()))
                    .put("remainingMs", lease.remainingMs())
                    .put("waiters", lease.waiters());
            print(
                    Formats.putIdentity(json, identity),
                    String.format(
                            ROW,
                            NameText.printable(lease.resource()),
                            Formats.clientId(lease.holder()),
                            Formats.token(lease.token()),
                            lease.remainingMs() + " ms",
                            lease.waiters(),
                            identity.principal().isNamed()
                                    ? identity.principal().name()
                                    : "-",
                            identity.label().isEmpty() ? "-" : HolderText.quote(identity.label())));
        }
        return ExitCode.DONE.code();
    }
}
