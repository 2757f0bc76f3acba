package io.fencegate.app.cli;

import io.fencegate.app.output.Json;
import io.fencegate.app.output.OutputClosedException;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.codecs.text.NameText;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns any exception that ends a command into a one-line message and an exit code. It never prints a stack trace.
 *
 * <p>Runs on the main thread.
 */
public final class Failures implements IParameterExceptionHandler, IExecutionExceptionHandler {
    private static final String JSON_OPTION = "--json";
    private static final Pattern URL_LOGIN = Pattern.compile("(fencegate(?:\\+\\w+)?://[^:@\\s]*:)\\S*@");

    private final Terminal terminal;

    public Failures(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public int handleParseException(final ParameterException invalid, final String[] args) {
        final String command = invalid.getCommandLine().getCommandSpec().qualifiedName(" ");
        return report(
                ExitCode.USAGE,
                withRange(FailureText.oneLine(invalid.getMessage())) + suggestion(invalid) + "; see: " + command
                        + " --help",
                null,
                wantsJson(Arrays.asList(args)));
    }

    @Override
    public int handleExecutionException(
            final Exception failure, final CommandLine commandLine, final ParseResult parseResult) {
        final boolean json = parseResult != null && wantsJson(parseResult.originalArgs());
        return report(failure, json);
    }

    /** Prints a failure, as JSON if {@code json} is set, and returns its exit code. */
    public int report(final Throwable failure, final boolean json) {
        return switch (failure) {
            case OutputClosedException closed -> ExitCode.OUTPUT_CLOSED.code();
            case AssemblyException failed -> report(CommandException.of(failed), json);
            case CommandException ended -> report(ended.exitCode(), ended.getMessage(), ended.details(), json);
            case ConfigurationException invalid -> report(ExitCode.USAGE, invalid.getMessage(), null, json);
            default -> reportUnexpected(failure, json);
        };
    }

    private int reportUnexpected(final Throwable failure, final boolean json) {
        // Chronicle keeps only the text of the error.
        if (Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(FailureText.CAUSES_MAX)
                .anyMatch(cause -> cause.toString().contains(UnsatisfiedLinkError.class.getName()))) {
            return report(
                    ExitCode.USAGE,
                    "cannot load a native library: reason="
                            + String.valueOf(failure).lines().findFirst().orElse("") + "; " + NativeDirectory.REMEDY,
                    null,
                    json);
        }
        return report(
                ExitCode.IMPOSSIBLE,
                "internal error: " + FailureText.describe(failure) + at(failure)
                        + "; please report it with the command that you ran",
                null,
                json);
    }

    /** Adds the remedy to an error about a read-only file system, which a sandbox can cause on a writable disk. */
    public static String withRemedy(final String message, final Terminal terminal) {
        if (!message.contains("Read-only file system")) {
            return message;
        }
        // systemd sets this variable for every unit.
        return terminal.environment().containsKey("INVOCATION_ID")
                ? message + "; if the unit has ProtectSystem=strict, run 'systemctl edit UNIT', and add the directory"
                        + " to ReadWritePaths= under [Service]"
                : message + "; in a container, mount a writable volume there";
    }

    private int report(final ExitCode code, final String text, final ObjectNode details, final boolean json) {
        // Hide the secret: a misplaced connection string is quoted in errors like any other argument.
        final String message =
                NameText.printable(URL_LOGIN.matcher(withRemedy(text, terminal)).replaceAll("$1***@"));
        final boolean isPrinted = json && details != null && tryPrint(details.put("message", message));
        if (json && !isPrinted) {
            final String line = Json.text(Json.object()
                    .put("error", code.name())
                    .put("exitCode", code.code())
                    .put("message", message));
            terminal.err().println(line);
            terminal.err().flush();
        } else {
            terminal.printError(message);
        }
        return code.code();
    }

    /** Returns false if the output is closed, which must not replace the failure's exit code. */
    private boolean tryPrint(final ObjectNode details) {
        try {
            terminal.print(Json.text(details));
            return true;
        } catch (final OutputClosedException closed) {
            return false;
        }
    }

    /** Arguments after {@code --} belong to the user's program. */
    private static boolean wantsJson(final List<String> args) {
        final int end = args.indexOf("--");
        return args.subList(0, end < 0 ? args.size() : end).contains(JSON_OPTION);
    }

    private static String at(final Throwable failure) {
        final StackTraceElement[] trace = failure.getStackTrace();
        return trace.length == 0 ? "" : " at=" + trace[0];
    }

    /** Replaces the Java type in picocli's message with the number's upper limit. */
    private static String withRange(final String message) {
        return message.replace("is not an int", "is not a whole number up to " + Integer.MAX_VALUE)
                .replace("is not a long", "is not a whole number up to " + Long.MAX_VALUE);
    }

    private static String suggestion(final ParameterException invalid) {
        if (invalid instanceof UnmatchedArgumentException unmatched
                && !unmatched.getSuggestions().isEmpty()) {
            return ", did you mean " + String.join(" or ", unmatched.getSuggestions()) + "?";
        }
        return "";
    }
}
