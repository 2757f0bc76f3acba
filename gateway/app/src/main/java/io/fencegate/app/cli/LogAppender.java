package io.fencegate.app.cli;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.fencegate.app.output.LogFields;
import io.fencegate.app.output.ServerLog;
import java.util.function.Supplier;
import org.slf4j.event.Level;
import tools.jackson.databind.node.ObjectNode;

/** Passes the libraries' messages to the {@link ServerLog}. Without one, only warnings and errors are shown. */
final class LogAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    LogAppender() {}

    @Override
    protected void append(final ILoggingEvent event) {
        final Level level = Level.valueOf(event.getLevel().toString());
        final IThrowableProxy cause = event.getThrowableProxy();
        final String message = (event.getFormattedMessage()
                        + (cause == null ? "" : " " + cause.getClassName() + ": " + cause.getMessage()))
                .replaceAll("\\R\\s*", " ");
        final Supplier<ObjectNode> fields =
                () -> LogFields.of(String.valueOf(event.getMessage()), event.getArgumentArray());
        if (level.toInt() < Level.WARN.toInt()) {
            ServerLog.writeLater(level, message, fields);
        } else if (ServerLog.isOpen()) {
            ServerLog.write(level, message, fields);
        } else {
            final String logger = event.getLoggerName();
            ServerLog.write(level, level + " " + logger.substring(logger.lastIndexOf('.') + 1) + " " + message);
        }
    }
}
