package io.fencegate.app.file;

import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.file.FencedFileStore;
import io.fencegate.client.file.FileVersionInfo;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate file versions}: lists the kept versions of a fenced file. */
@Command(
        name = "versions",
        description = {
            "List the kept versions of a fenced file.",
            "Prints the oldest first, each named TOKEN-SEQUENCE, and changes nothing. Set how many are kept with file put --keep."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate file versions /srv/store report",
            "  version=3-1 bytes=5120 modified=2026-01-05T09:30:00Z",
            "",
            "Exit codes: 0 listed; 1 NO_RECORD; 2 invalid usage, or the directory cannot be used."
        })
public final class VersionsCommand extends StoreCommand {
    @Mixin
    private OutputOptions output;

    public VersionsCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    void run(final FencedFileStore store, final String resource) throws IOException {
        final List<FileVersionInfo> versions = store.versions(resource);
        if (versions.isEmpty()) {
            throw neverPublished(resource);
        }
        for (final FileVersionInfo version : versions) {
            final String name = version.token() + "-" + version.sequence();
            final String modified =
                    version.modified().truncatedTo(ChronoUnit.SECONDS).toString();
            final ObjectNode json = Json.object()
                    .put("resource", resource)
                    .put("version", name)
                    .setAll(Json.exact("token", version.token()))
                    .put("sequence", version.sequence())
                    .put("bytes", version.length())
                    .put("modified", modified);
            final String text = "version=" + name + " bytes=" + version.length() + " modified=" + modified;
            terminal().print(output.json() ? Json.text(json) : text);
        }
    }
}
