package io.fencegate.app.file;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.JsonObject;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.cli.Terminal;
import io.fencegate.client.file.FencedFile;
import io.fencegate.client.file.FencedFileStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate file put}. The command's thread. */
@Command(
        name = "put",
        description = {
            "Publish a new version of a fenced file.",
            "Raises the fence, then publishes standard input atomically, syncs it, and deletes older versions."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate lock report -- fencegate file put /srv/store report --file report.csv",
            "  PUBLISHED resource=report token=3 sequence=1",
            "",
            "Exit codes: 0 published; 1 STALE_TOKEN; 2 invalid usage, or the directory cannot be used."
        })
public final class PutCommand extends StoreCommand {
    @Option(names = "--file", paramLabel = "FILE", description = "Publish this file's bytes instead of standard input.")
    private Path source;

    @Mixin
    private OutputOptions output;

    /**
     * Creates the command.
     *
     * @param terminal for its input and output
     */
    public PutCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    void run(final FencedFileStore store, final String resource, final OptionalLong fencingToken) throws IOException {
        final long token = fencingToken.orElseThrow(() -> new CommandException(
                ExitCode.USAGE,
                "no token for resource=" + resource
                        + "; run this under fencegate lock with the same name, or pass --token"));
        if (source != null && (!Files.isReadable(source) || Files.isDirectory(source))) {
            throw new CommandException(ExitCode.USAGE, "not a readable file: --file " + source);
        }
        final long sequence;
        try (InputStream content = source == null ? terminal().in() : Files.newInputStream(source);
                FencedFile file = store.open(resource, token)) {
            sequence = file.put(content);
        }
        terminal()
                .print(
                        output.json()
                                ? new JsonObject()
                                        .put("verdict", "PUBLISHED")
                                        .put("resource", resource)
                                        .putExact("token", token)
                                        .put("sequence", sequence)
                                        .toString()
                                : "PUBLISHED resource=" + resource + " token=" + token + " sequence=" + sequence);
    }
}
