package io.fencegate.app.output;

import io.fencegate.assembly.config.LogFormat;
import io.fencegate.assembly.report.Event;
import io.fencegate.codecs.text.NameText;
import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.event.Level;
import tools.jackson.databind.node.ObjectNode;

/**
 * The log of a server process: one line on standard error for each event, with time and level. While no log is open, as
 * in client commands, messages are plain lines.
 *
 * <p>Thread-safe. A process has at most one open log.
 */
public final class ServerLog implements AutoCloseable {
    private static final String PREFIX = "fencegate: ";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    /** A name or label must not end the line or control a terminal. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private static volatile ServerLog current;

    private final PrintStream err;
    private final LogFormat format;

    /** Guarded by the stream. */
    private boolean hasEnded;

    private ServerLog(final PrintStream err, final LogFormat format) {
        this.err = err;
        this.format = format;
    }

    /**
     * Formats the process's messages as log lines until the result is closed.
     *
     * @param err standard error
     */
    public static ServerLog open(final PrintStream err, final LogFormat format) {
        final ServerLog log = new ServerLog(err, format);
        current = log;
        return log;
    }

    /** Writes a message now, which may block. It is a log line if the open log has the stream {@code err}. */
    public static void write(final PrintStream err, final Level level, final String message) {
        write(err, level, message, fieldsOf(message));
    }

    /** Like {@link #write(PrintStream, Level, String)}, for an event of the assembly. */
    public static void write(final PrintStream err, final Event event) {
        write(err, levelOf(event), event.message(), () -> LogFields.of(event));
    }

    private static void write(
            final PrintStream err, final Level level, final String message, final Supplier<ObjectNode> fields) {
        final ServerLog log = current;
        if (log != null && log.err == err) {
            log.print(log.line(level, message, fields));
        } else {
            final String line = PREFIX + NameText.printable(message);
            if (level == Level.ERROR || !HeldMessages.offer(err, line)) {
                err.println(line);
            }
        }
        err.flush();
    }

    /** Writes a message now, to the open log or else to the process's standard error. */
    public static void write(final Level level, final String message) {
        write(level, message, fieldsOf(message));
    }

    /** Like {@link #write(Level, String)}, with the fields for a log in JSON. */
    public static void write(final Level level, final String message, final Supplier<ObjectNode> fields) {
        final ServerLog log = current;
        write(log == null ? System.err : log.err, level, message, fields);
    }

    /** Like {@link #write(Level, String)}, for an event of the assembly. */
    public static void write(final Event event) {
        write(levelOf(event), event.message(), () -> LogFields.of(event));
    }

    /** Writes why the process halts. The open log drops later lines, which report only consequences. */
    public static void writeLast(final String reason) {
        final ServerLog log = current;
        if (log == null) {
            write(Level.ERROR, reason);
            return;
        }
        synchronized (log.err) {
            write(log.err, Level.ERROR, reason);
            log.hasEnded = true;
        }
    }

    /** Logs without blocking, with the time of the call. Does nothing if no log is open. */
    public static void writeLater(final Level level, final String message) {
        writeLater(level, message, fieldsOf(message));
    }

    /** Like {@link #writeLater(Level, String)}, with the fields for a log in JSON. */
    public static void writeLater(final Level level, final String message, final Supplier<ObjectNode> fields) {
        final ServerLog log = current;
        if (log != null) {
            final String line = log.line(level, message, fields);
            AsyncOutput.submit(() -> log.print(line));
        }
    }

    /** Like {@link #writeLater(Level, String)}, for an event of the assembly. */
    public static void writeLater(final Event event) {
        writeLater(levelOf(event), event.message(), () -> LogFields.of(event));
    }

    /** Returns whether this process has an open log, as a server does. */
    public static boolean isOpen() {
        return current != null;
    }

    @Override
    public void close() {
        AsyncOutput.flush();
        if (current == this) {
            current = null;
        }
    }

    private void print(final String line) {
        synchronized (err) {
            if (!hasEnded) {
                err.println(line);
            }
        }
    }

    private static Level levelOf(final Event event) {
        return event.level() == Event.Level.WARNING ? Level.WARN : Level.INFO;
    }

    private static Supplier<ObjectNode> fieldsOf(final String message) {
        return () -> LogFields.of(String.valueOf(message), null);
    }

    private String line(final Level level, final String text, final Supplier<ObjectNode> fields) {
        final String message = NameText.printable(text);
        final String time = TIME.format(Instant.now());
        if (format == LogFormat.JSON) {
            final String json = Json.text(Json.object()
                    .put("time", time)
                    .put("level", level.name())
                    .put("message", message)
                    .set("fields", fields.get()));
            return CONTROL.matcher(json).replaceAll(ServerLog::jsonEscape);
        }
        return time + ' ' + level + ' ' + PREFIX + CONTROL.matcher(message).replaceAll("?");
    }

    private static String jsonEscape(final MatchResult control) {
        return Matcher.quoteReplacement(control.group()
                .chars()
                .mapToObj(unit -> String.format("\\u%04x", unit))
                .collect(Collectors.joining()));
    }
}
