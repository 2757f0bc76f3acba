package io.fencegate.app.request;

import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.error.UnsafeTrimException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code fencegate trim}: gives up a resource's records before an offset. */
@Command(
        name = "trim",
        description = {
            "Give up a resource's records before an offset, and keep the rest.",
            "Afterwards, read --from-offset refuses a lower offset, and retention may remove those records. Until"
                    + " it does, read without --from-offset and audit still show them: a trim erases nothing.",
            "",
            "The resource is marked as kept: retention no longer removes the other records. --before 0 only marks it."
                    + " A trim cannot be undone, and a lower one than before changes nothing. The output repeats"
                    + " --before; fencegate list shows the first offset.",
            "",
            "A replicated log is trimmed only at one of its snapshots, unless --force is given.",
            "",
            "With a ticket or a token, trims as that holder. Otherwise acquires the lease for the trim;"
                    + " if another client holds it, revoke it first."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate trim orders --before 2",
            "  TRIMMED resource=orders token=2 (0/2) before=2 nextOffset=5",
            "",
            "Exit codes: 0 trimmed; 1 refused, for example DENIED, STALE_TOKEN, or OFFSET_MISMATCH for an offset above"
                    + " the next one; 2 invalid usage or ticket; 3 unreachable, or the trim is in doubt."
        })
public final class TrimCommand extends HolderCommand {
    @Option(
            names = "--before",
            paramLabel = "N",
            required = true,
            description = "Give up the records below offset N; at most the next offset.")
    private String beforeText;

    @Option(names = "--force", description = "Trim a replicated log even if no new standby can start afterwards.")
    private boolean isForced;

    private long before;

    public TrimCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected void prepare() {
        before = Formats.parseOffset("--before", beforeText);
        super.prepare();
    }

    @Override
    void change(final FencedWriter writer) {
        try {
            if (isForced) {
                writer.forceTrim(before);
            } else {
                writer.trim(before);
            }
        } catch (final UnsafeTrimException unsafe) {
            throw ClientErrors.ofTrim(unsafe);
        } catch (final OffsetMismatchException mismatch) {
            throw ClientErrors.ofTrim(mismatch);
        }
        print(
                Formats.putToken(
                                Json.object().put("verdict", "TRIMMED").put("resource", writer.resource()),
                                writer.grant().token())
                        .put("before", before)
                        .put("nextOffset", writer.nextOffset()),
                "TRIMMED resource=" + writer.resource() + " token=" + Formats.token(writer.grant()) + " before="
                        + before + " nextOffset=" + writer.nextOffset());
    }
}
