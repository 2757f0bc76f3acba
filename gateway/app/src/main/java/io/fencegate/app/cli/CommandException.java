package io.fencegate.app.cli;

import io.fencegate.app.output.JournalJson;
import io.fencegate.app.output.Json;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.Refusal;
import tools.jackson.databind.node.ObjectNode;

/** Ends a command with an exit code and a one-line message: what failed, on which value, and what to do. */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;
    private final transient ObjectNode details;

    public CommandException(final ExitCode exitCode, final String message) {
        this(exitCode, message, null);
    }

    /**
     * Creates an exception with structured details.
     *
     * @param details printed on standard output with {@code --json}; may be null
     */
    public CommandException(final ExitCode exitCode, final String message, final ObjectNode details) {
        super(message);
        this.exitCode = exitCode;
        this.details = details;
    }

    /** Returns the error that ends a command after a failure of the assembly. */
    public static CommandException of(final AssemblyException failure) {
        return new CommandException(
                ExitCode.of(failure.kind()),
                failure.getMessage(),
                failure.refusal().map(CommandException::detailsOf).orElse(null));
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    /** Returns the details for {@code --json}, or null if there are none. */
    public ObjectNode details() {
        return details;
    }

    private static ObjectNode detailsOf(final Refusal refusal) {
        final ObjectNode details = Json.object().put("verdict", refusal.verdict());
        refusal.registered().ifPresent(entry -> details.set("registered", JournalJson.of(entry)));
        return details;
    }
}
