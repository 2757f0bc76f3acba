package io.fencegate.app.output;

import java.io.PrintStream;
import java.text.MessageFormat;
import java.util.ResourceBundle;

/**
 * Prints the client library's messages like the program's own: as log lines in a server, and otherwise only the
 * warnings and errors, as notices.
 *
 * <p>Thread-safe.
 */
public final class ClientMessages implements System.Logger {
    private final PrintStream err;

    /** {@code err} is standard error. */
    public ClientMessages(final PrintStream err) {
        this.err = err;
    }

    @Override
    public String getName() {
        return "io.fencegate.client";
    }

    @Override
    public boolean isLoggable(final Level level) {
        return level.compareTo(ServerLog.isOpen() ? Level.INFO : Level.WARNING) >= 0;
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String message, final Throwable failure) {
        if (isLoggable(level)) {
            ServerLog.write(err, levelOf(level), failure == null ? message : message + ": " + failure);
        }
    }

    @Override
    public void log(final Level level, final ResourceBundle bundle, final String format, final Object... arguments) {
        log(level, arguments == null ? format : MessageFormat.format(format, arguments), (Throwable) null);
    }

    private static org.slf4j.event.Level levelOf(final Level level) {
        return switch (level) {
            case ERROR -> org.slf4j.event.Level.ERROR;
            case WARNING -> org.slf4j.event.Level.WARN;
            default -> org.slf4j.event.Level.INFO;
        };
    }
}
