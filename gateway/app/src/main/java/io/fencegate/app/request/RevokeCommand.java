package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.HolderText;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.lease.Revocation;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.Verdict;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate revoke}: ends any client's lease and fences its holder. */
@Command(
        name = "revoke",
        description = {
            "End any client's lease and fence its holder.",
            "The sequencer ends the lease and issues a new token."
                    + " This command opens the resource at the gateway with that token, which fences the old"
                    + " holder immediately. The first waiter gets the lease next."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate revoke orders",
            "  REVOKED resource=orders token=1 (0/1) clientId=60259f1227e82f3a label=web1:4711",
            "  FENCED resource=orders by token=2 (0/2): older tokens are now refused",
            "",
            "Exit codes: 0 revoked, and fenced unless the deployment has no gateway;"
                    + " 1 refused (for example, the lease is not held); 2 invalid usage;"
                    + " 3 sequencer unreachable, or lease revoked but gateway unreachable."
        })
public final class RevokeCommand extends ClientCommand {
    @Parameters(paramLabel = "NAME", description = "Name of the resource.")
    private String name;

    public RevokeCommand(final Terminal terminal) {
        super(terminal, Target.BOTH);
    }

    @Override
    protected void prepare() {
        requireName(name);
    }

    @Override
    protected int execute(final FencegateClient client) {
        final Revocation revocation = client.revoke(name);
        final ObjectNode json = Json.object()
                .put("verdict", "REVOKED")
                .put("resource", name)
                .setAll(Json.exact("revokedToken", revocation.revokedToken()))
                .put("revokedClientId", Formats.clientId(revocation.revokedHolder()));
        Formats.putToken(json, revocation.grant().token()).put("ticket", Ticket.format(revocation.grant()));
        Formats.putIdentity(json, revocation.identity());
        final String revoked =
                "REVOKED resource=" + name + " token=" + Formats.token(revocation.revokedToken()) + " clientId="
                        + Formats.clientId(revocation.revokedHolder()) + HolderText.pairs(revocation.identity(), " ");
        // Fence before printing, because printing throws if the output is closed.
        if (hasGateway()) {
            final long fencedBy = fence(client, revocation);
            print(
                    json.put("fenced", true).setAll(Json.exact("fenceToken", fencedBy)),
                    revoked + System.lineSeparator() + "FENCED resource=" + name + " by token="
                            + Formats.token(fencedBy) + ": older tokens are now refused");
        } else {
            print(json.put("fenced", false), revoked);
        }
        return ExitCode.DONE.code();
    }

    /** Opens the resource and returns the fence. If a newer grant opened it first, the old holder is fenced too. */
    private long fence(final FencegateClient client, final Revocation revocation) {
        progress().update("revoked at the sequencer; waiting for the gateway");
        try {
            client.open(revocation.grant()).close();
            return revocation.grant().token();
        } catch (final StaleTokenException newer) {
            return newer.fenceToken();
        } catch (final FencegateException failure) {
            throw new CommandException(
                    failure instanceof RefusedException ? ExitCode.REFUSED : ExitCode.NOT_REACHABLE,
                    "revoked at the sequencer, but not fenced at the gateway: resource=" + name + " reason="
                            + failure.details() + adviceOn(failure)
                            + "; the old holder can write until a newer grant is opened"
                            + fencingAdvice(revocation),
                    Json.object()
                            .put("verdict", "REVOKED")
                            .put("resource", name)
                            .setAll(Json.exact("revokedToken", revocation.revokedToken()))
                            .setAll(Json.exact("token", revocation.grant().token()))
                            .put("ticket", Ticket.format(revocation.grant()))
                            .put("fenced", false));
        }
    }

    private String fencingAdvice(final Revocation revocation) {
        return "; to fence it: fencegate write " + name + " --ticket " + Ticket.format(revocation.grant())
                + " </dev/null";
    }

    private static String adviceOn(final FencegateException failure) {
        return failure instanceof RefusedException refused && refused.verdict() == Verdict.WRONG_PARTITION
                ? "; list the gateways of all partitions in order"
                : "";
    }
}
