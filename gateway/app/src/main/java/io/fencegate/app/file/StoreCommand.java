package io.fencegate.app.file;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.NameArgument;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.client.file.FencedFileStore;
import io.fencegate.client.file.StaleFileTokenException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The base of commands on one resource of a file store. Runs on the main thread. */
abstract class StoreCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "DIR", description = "The store: a directory that exists.")
    private Path directory;

    @Parameters(index = "1", paramLabel = "NAME", description = "Name of the resource: UTF-8, 1 to 128 bytes.")
    private String name;

    @Option(
            names = "--existing",
            description = "Fail if DIR holds no store yet, as when it is a mount point without its volume.")
    private boolean mustExist;

    StoreCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    abstract void run(FencedFileStore store, String resource) throws IOException;

    static CommandException neverPublished(final String resource) {
        return new CommandException(ExitCode.REFUSED, "NO_RECORD: nothing was ever published: resource=" + resource);
    }

    Terminal terminal() {
        return terminal;
    }

    @Override
    public Integer call() {
        NameArgument.check(name, terminal);
        try {
            run(mustExist ? FencedFileStore.existing(directory) : new FencedFileStore(directory), name);
            return ExitCode.DONE.code();
        } catch (final StaleFileTokenException stale) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    "STALE_TOKEN: token " + stale.token() + " of resource=" + name + " is fenced by token "
                            + stale.fenceToken() + ", so nothing was changed; acquire the lock again",
                    Json.object()
                            .put("verdict", "STALE_TOKEN")
                            .put("resource", name)
                            .setAll(Json.exact("token", stale.token()))
                            .setAll(Json.exact("fenceToken", stale.fenceToken())));
        } catch (final IOException failure) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot use the file store: dir=" + directory + " reason=" + FailureText.describe(failure));
        }
    }
}
