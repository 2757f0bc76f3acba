package io.fencegate.app;

import io.fencegate.app.request.ReleaseCommand;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.nio.channels.spi.SelectorProvider;
import java.security.SecureRandom;
import java.text.Normalizer;

/**
 * Initialises parts of the JDK that nearly every command needs, on a second core, while the main thread builds the
 * command line. It initialises no class of Fencegate or Aeron: Aeron's read system properties that are not set yet, and
 * two threads that initialise dependent classes can deadlock.
 *
 * <p>Runs on a daemon thread of its own, which nothing waits for.
 */
final class Preloader extends Thread {
    Preloader() {
        super("preloader");
        setDaemon(true);
    }

    @Override
    public void run() {
        try {
            // The JDK generates a proxy class for each of picocli's annotation types.
            for (Class<?> type = ReleaseCommand.class; type != null; type = type.getSuperclass()) {
                for (final Field field : type.getDeclaredFields()) {
                    field.getAnnotations();
                }
            }
            // The search for a provider opens every jar on the class path, as the first search for a resource would.
            SelectorProvider.provider();
            // Settings are parsed with BigDecimal, whose initialiser takes 25 ms on JDK 25.
            BigDecimal.valueOf(0);
            Normalizer.isNormalized("", Normalizer.Form.NFC);
            new SecureRandom().nextLong();
        } catch (final RuntimeException | Error failure) {
            // A command that needs the failed part fails there, and reports it.
            return;
        }
    }
}
