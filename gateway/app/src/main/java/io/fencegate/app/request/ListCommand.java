package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.log.ResourceInfo;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate list}: lists the resources that have records or are marked as kept. */
@Command(
        name = "list",
        description = {
            "List resources with their offsets, size, fence and last write.",
            "Lists all partitions in name order, or fails. Includes only names that the login may use.",
            "A resource without records is listed if it was marked as kept, and not deleted since.",
        },
        footer = {
            "",
            "Examples:",
            "  $ fencegate list",
            "  $ fencegate list orders/ --json",
            "  $ fencegate list --limit 100 --after orders/17",
            "",
            "Exit codes: 0 success; 1 refused; 2 invalid usage; 3 a gateway is unreachable."
        })
public final class ListCommand extends ClientCommand {
    private static final String ROW = "%-32s  %10s  %10s  %12s  %-4s  %-28s  %s";

    /** A name that can be pasted into a command as it is printed. */
    private static final Pattern PLAIN_NAME = Pattern.compile("\\w[\\w/:.-]*");

    @Mixin
    private PrefixArgument prefix;

    @Option(
            names = "--after",
            paramLabel = "NAME",
            description = "Start after NAME, the last of the previous page. Pass the name itself, as --json gives"
                    + " it, and not the table's escaped form.")
    private String after = "";

    @Option(names = "--limit", paramLabel = "N", description = "Print at most N resources. Default: all.")
    private int limit = Integer.MAX_VALUE;

    public ListCommand(final Terminal terminal) {
        super(terminal, Target.GATEWAY);
    }

    @Override
    protected void prepare() {
        prefix.check(terminal());
        if (!after.isEmpty()) {
            requireName(after);
        }
        if (limit < 1) {
            throw new CommandException(ExitCode.USAGE, "invalid limit: --limit " + limit + "; expected 1 or more");
        }
    }

    @Override
    protected int execute(final FencegateClient client) {
        // One more shows whether the limit hides any.
        final List<ResourceInfo> resources =
                client.list(prefix.text(), after, (int) Math.min(limit + 1L, Integer.MAX_VALUE));
        progress().close();
        if (!json()) {
            terminal().print(String.format(ROW, "RESOURCE", "FIRST", "NEXT", "BYTES", "KEPT", "FENCE", "LAST WRITE"));
        }
        resources.stream().limit(limit).forEach(this::print);
        if (resources.size() > limit) {
            final String last = resources.get(limit - 1).name();
            final String start = PLAIN_NAME.matcher(last).matches() ? last : "and the last name, as --json gives it";
            terminal()
                    .printNotice("the list ends at --limit " + limit + ", but more resources follow; continue with"
                            + " --after " + start);
        }
        return ExitCode.DONE.code();
    }

    private void print(final ResourceInfo resource) {
        final Instant lastWrite = Instant.ofEpochSecond(0, resource.lastWriteNs());
        final ObjectNode json = Json.object()
                .put("resource", resource.name())
                .put("firstOffset", resource.firstOffset())
                .put("nextOffset", resource.nextOffset())
                .put("bytes", resource.bytes())
                .put("kept", resource.isKept())
                .setAll(Json.exact("fenceToken", resource.fenceToken()));
        final boolean isTimeKnown = resource.lastWriteNs() != 0;
        final String noTime = resource.nextOffset() == 0 ? "none" : "unknown";
        print(
                isTimeKnown ? json.put("lastWrite", lastWrite.toString()) : json,
                String.format(
                        ROW,
                        resource.name(),
                        resource.firstOffset(),
                        resource.nextOffset(),
                        resource.bytes(),
                        resource.isKept() ? "yes" : "no",
                        Formats.token(resource.fenceToken()),
                        isTimeKnown ? lastWrite.truncatedTo(ChronoUnit.SECONDS) : noTime));
    }
}
