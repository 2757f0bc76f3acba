package io.fencegate.app.cli;

import io.fencegate.app.config.ConfigurationException;
import io.fencegate.codecs.text.NameText;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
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

/**
 * Turns any exception that ends a command into a one-line message and an exit code. It never prints a stack trace.
 *
 * <p>Runs on the main thread.
 */
public final class Failures implements IParameterExceptionHandler, IExecutionExceptionHandler {
    private static final String JSON_OPTION = "--json";
    private static final int CAUSES_MAX = 4;
    private static final Pattern URL_LOGIN = Pattern.compile("(fencegate://[^:@\\s]*:)\\S*@");

    private final Terminal terminal;

    public Failures(final Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public int handleParseException(final ParameterException invalid, final String[] args) {
        final String command = invalid.getCommandLine().getCommandSpec().qualifiedName(" ");
        return report(
                ExitCode.USAGE,
                withRange(oneLine(invalid.getMessage())) + suggestion(invalid) + "; see: " + command + " --help",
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
        if (failure instanceof OutputClosedException) {
            return ExitCode.OUTPUT_CLOSED.code();
        }
        if (failure instanceof CommandException ended) {
            return report(ended.exitCode(), ended.getMessage(), ended.details(), json);
        }
        if (failure instanceof ConfigurationException invalid) {
            return report(ExitCode.USAGE, invalid.getMessage(), null, json);
        }
        // Chronicle keeps only the text of the error.
        if (Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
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
                "internal error: " + describe(failure) + at(failure)
                        + "; please report it with the command that you ran",
                null,
                json);
    }

    /**
     * Describes a failed file operation in the operating system's words, with the file if it is known.
     *
     * @param failure an I/O exception, checked or wrapped
     */
    public static String reason(final Exception failure) {
        final Throwable cause = failure instanceof UncheckedIOException wrapper ? wrapper.getCause() : failure;
        if (cause instanceof NoSuchFileException missing) {
            return missing.getFile() + ": No such file or directory";
        }
        if (cause instanceof AccessDeniedException denied) {
            return denied.getFile() + ": Permission denied";
        }
        final boolean hasReason =
                cause instanceof FileSystemException file ? file.getReason() != null : cause.getMessage() != null;
        return hasReason ? oneLine(cause.getMessage()) : describe(cause);
    }

    /** Returns the types and messages of a failure and its causes, on one line. */
    public static String describe(final Throwable failure) {
        final StringBuilder text = new StringBuilder();
        int depth = 0;
        for (Throwable cause = failure; cause != null && depth < CAUSES_MAX; cause = cause.getCause(), depth++) {
            text.append(depth == 0 ? "" : ", caused by ")
                    .append(cause.getClass().getSimpleName());
            if (cause.getMessage() != null) {
                text.append(": ").append(oneLine(cause.getMessage()));
            }
        }
        return text.toString();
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

    private int report(final ExitCode code, final String text, final JsonObject details, final boolean json) {
        // Hide the secret: a misplaced connection string is quoted in errors like any other argument.
        final String message =
                NameText.printable(URL_LOGIN.matcher(withRemedy(text, terminal)).replaceAll("$1***@"));
        final boolean isPrinted = json && details != null && tryPrint(details.put("message", message));
        if (json && !isPrinted) {
            final String line = new JsonObject()
                    .put("error", code.name())
                    .put("exitCode", code.code())
                    .put("message", message)
                    .toString();
            terminal.err().println(line);
            terminal.err().flush();
        } else {
            terminal.printError(message);
        }
        return code.code();
    }

    /** Returns false if the output is closed, which must not replace the failure's exit code. */
    private boolean tryPrint(final JsonObject details) {
        try {
            terminal.print(details.toString());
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

    private static String oneLine(final String message) {
        return message == null ? "" : message.strip().replaceAll("\\s*\\R\\s*", " ");
    }
}
