package io.fencegate.app.file;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Terminal;
import io.fencegate.client.file.FencedFileStore;
import io.fencegate.client.file.FileVersion;
import java.io.IOException;
import java.util.OptionalLong;
import picocli.CommandLine.Command;

/** {@code fencegate file get}. The command's thread. */
@Command(
        name = "get",
        description = {
            "Print the newest version of a fenced file.",
            "With a token, raises the fence first, so that no older holder can change the file after this read."
                    + " Without one, changes nothing."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate file get /srv/store report > report.csv",
            "",
            "Exit codes: 0 printed; 1 NO_RECORD or STALE_TOKEN; 2 invalid usage, or the directory cannot be used."
        })
public final class GetCommand extends StoreCommand {
    /**
     * Creates the command.
     *
     * @param terminal for its output
     */
    public GetCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    void run(final FencedFileStore store, final String resource, final OptionalLong fencingToken) throws IOException {
        if (fencingToken.isPresent()) {
            store.open(resource, fencingToken.getAsLong()).close();
        }
        try (FileVersion version = store.read(resource)
                .orElseThrow(() -> new CommandException(
                        ExitCode.REFUSED, "NO_RECORD: nothing was ever published: resource=" + resource))) {
            version.content().transferTo(terminal().out());
        }
        terminal().flush();
    }
}
