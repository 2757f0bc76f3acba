package io.fencegate.app.cli;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;

/** Connects Logback to the {@link LogAppender}. Reading the same from XML would load 400 more classes at each start. */
public final class LogConfigurator extends ContextAwareBase implements Configurator {
    public LogConfigurator() {}

    @Override
    public ExecutionStatus configure(final LoggerContext loggers) {
        if (System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        loggers.getStatusManager().add(new NopStatusListener());
        final LogAppender appender = new LogAppender();
        appender.setContext(loggers);
        appender.start();
        final Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(appender);
        root.setLevel(Level.WARN);
        loggers.getLogger("io.fencegate").setLevel(Level.INFO);
        // Suppresses Chronicle's start-up messages.
        loggers.getLogger("net.openhft").setLevel(Level.ERROR);
        // It would warn of each closed connection whose client has stopped reading. The proxy counts those.
        loggers.getLogger("io.netty.handler.ssl.SslHandler").setLevel(Level.ERROR);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }
}
