package io.fencegate.assembly.output;

/** Ends a command with an exit code and a one-line message: what failed, on which value, and what to do. */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;
    private final transient JsonObject details;

    public CommandException(final ExitCode exitCode, final String message) {
        this(exitCode, message, null);
    }

    /**
     * Creates an exception with structured details.
     *
     * @param details printed on standard output with {@code --json}; may be null
     */
    public CommandException(final ExitCode exitCode, final String message, final JsonObject details) {
        super(message);
        this.exitCode = exitCode;
        this.details = details;
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    /** Returns the details for {@code --json}, or null if there are none. */
    public JsonObject details() {
        return details;
    }
}
