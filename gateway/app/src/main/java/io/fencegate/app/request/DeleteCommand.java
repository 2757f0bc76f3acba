package io.fencegate.app.request;

import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.Receipt;
import picocli.CommandLine.Command;

/** {@code fencegate delete}: deletes a resource. */
@Command(
        name = "delete",
        description = {
            "Delete a resource.",
            "Reads find nothing afterwards, and the gateway may reclaim the resource's place in its fence table,"
                    + " together with a mark as kept."
                    + " Older tokens stay refused. Its records stay in the journal until retention removes them.",
            "",
            "With a ticket or a token, deletes as that holder. Otherwise acquires the lease for the deletion;"
                    + " if another client holds it, revoke it first."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate delete orders",
            "  DELETED resource=orders token=2 (0/2) sequence=1 generation=1 position=6",
            "",
            "Exit codes: 0 deleted, also if there was no record; 1 refused, for example DENIED, STALE_TOKEN, or TABLE_FULL for an unknown name;"
                    + " 2 invalid usage or ticket; 3 unreachable, or the deletion is in doubt."
        })
public final class DeleteCommand extends HolderCommand {
    public DeleteCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    void change(final FencedWriter writer) {
        final String name = writer.resource();
        final Receipt receipt = writer.delete();
        print(
                Formats.putToken(
                                Json.object().put("verdict", "DELETED").put("resource", name),
                                writer.grant().token())
                        .put("sequence", receipt.sequence())
                        .put("generation", receipt.generation())
                        .put("position", receipt.position()),
                "DELETED resource=" + name + " token=" + Formats.token(writer.grant()) + " sequence="
                        + receipt.sequence() + " generation=" + receipt.generation() + " position="
                        + receipt.position());
    }
}
