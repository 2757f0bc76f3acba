package io.fencegate.app.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.assembly.config.LogFormat;
import io.fencegate.client.link.ClientLogger;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.System.Logger.Level;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The client library's messages look like the program's own. */
class ClientMessagesTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream err = new PrintStream(printed, true, UTF_8);

    @BeforeEach
    void redirect() {
        ClientLogger.redirect(new ClientMessages(err));
    }

    @AfterEach
    void restore() {
        ClientLogger.redirect(null);
    }

    @Test
    void aCommandPrintsWarningsAsNotices() {
        ClientLogger.log(Level.INFO, "Connected", null);
        ClientLogger.warn("It's {0}");
        ClientLogger.log(Level.ERROR, "A thread failed", new IllegalStateException("why"));

        assertEquals(
                "fencegate: It's {0}\nfencegate: A thread failed: java.lang.IllegalStateException: why\n",
                printed.toString(UTF_8));
    }

    @Test
    void aServerLogsThemInItsFormat() {
        final ServerLog log = ServerLog.open(err, LogFormat.JSON);
        try (log) {
            ClientLogger.warn("The login file is unusable");
        }

        assertEquals(
                "{\"level\":\"WARN\",\"message\":\"The login file is unusable\",\"fields\":{}}\n",
                printed.toString(UTF_8).replaceFirst("\"time\":\"[^\"]+\",", ""));
    }
}
