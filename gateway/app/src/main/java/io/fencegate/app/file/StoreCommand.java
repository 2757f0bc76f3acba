package io.fencegate.app.file;

import io.fencegate.app.calls.CallCommand;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Failures;
import io.fencegate.app.cli.JsonObject;
import io.fencegate.app.cli.Shapes;
import io.fencegate.app.cli.Terminal;
import io.fencegate.client.file.FencedFileStore;
import io.fencegate.client.file.StaleFileTokenException;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.TicketException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command on one resource of a file store. The command's thread. */
abstract class StoreCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "DIR", description = "The store: a directory that exists.")
    private Path directory;

    @Parameters(index = "1", paramLabel = "NAME", description = "Name of the resource: UTF-8, 1 to 128 bytes.")
    private String name;

    @Option(
            names = "--token",
            paramLabel = "N",
            description = "The fencing token. Default: that of $FENCEGATE_TICKET, if the ticket is for NAME.")
    private String token;

    StoreCommand(final Terminal terminal) {
        this.terminal = terminal;
    }

    /** Does the command's work; {@code fencingToken} is empty if the user has none for this resource. */
    abstract void run(FencedFileStore store, String resource, OptionalLong fencingToken) throws IOException;

    Terminal terminal() {
        return terminal;
    }

    @Override
    public Integer call() {
        if (!ResourceName.isValid(name)) {
            throw new CommandException(ExitCode.USAGE, "invalid resource name: " + ResourceName.RULE);
        }
        try {
            run(new FencedFileStore(directory), name, token());
            return ExitCode.DONE.code();
        } catch (final StaleFileTokenException stale) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    "STALE_TOKEN: token " + stale.token() + " of resource=" + name + " is fenced by token "
                            + stale.fenceToken() + ", so nothing was changed; acquire the lock again",
                    new JsonObject()
                            .put("verdict", "STALE_TOKEN")
                            .put("resource", name)
                            .putExact("token", stale.token())
                            .putExact("fenceToken", stale.fenceToken()));
        } catch (final IOException failure) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot use the file store: dir=" + directory + " reason=" + Failures.describe(failure));
        }
    }

    private OptionalLong token() {
        if (token != null) {
            return OptionalLong.of(Shapes.parseNumber("--token", token));
        }
        final String ticket = terminal.environment().get(CallCommand.TICKET_VARIABLE);
        if (ticket == null) {
            return OptionalLong.empty();
        }
        try {
            final Grant grant = Ticket.parse(ticket);
            return grant.resource().equals(name) ? OptionalLong.of(grant.token()) : OptionalLong.empty();
        } catch (final TicketException invalid) {
            throw new CommandException(
                    ExitCode.USAGE, CallCommand.TICKET_VARIABLE + " is invalid: " + invalid.getMessage());
        }
    }
}
