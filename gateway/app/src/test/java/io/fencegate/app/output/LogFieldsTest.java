package io.fencegate.app.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.LogFormat;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/** The fields of JSON log lines. */
class LogFieldsTest {
    @Test
    void anArgumentStaysOneValueOfItsFieldsType() {
        assertEquals(
                "{\"resource\":\"7\",\"label\":\"a"
                        + " token=9\",\"token\":9007199254740993,\"tokenText\":\"9007199254740993\"}",
                LogFields.of("{}: resource={} label={} token={}", new Object[] {"x=1", "7", "a token=9", (1L << 53) + 1
                        })
                        .toString());
    }

    @Test
    void aNameInAFinishedMessageCannotForgeAField() {
        final String name = "a revokedToken=8 holder=0b token=9 by=0c";
        final String message =
                "sequencer: node 0 revoked a lease: resource=" + name + " revokedToken=1 holder=0d token=2 by=0e";
        assertEquals(
                "{\"resource\":\"" + name + "\",\"revokedToken\":1,\"revokedTokenText\":\"1\",\"holder\":\"0d\","
                        + "\"token\":2,\"tokenText\":\"2\",\"by\":\"0e\"}",
                LogFields.of(message, null).toString());
        assertEquals("{}", LogFields.of("failed: " + message, null).toString());
    }

    @Test
    void theSubjectOfAnAuditLineCannotForgeAField() {
        final String line = "audit: request=read result=NOT_ALLOWED principal=bob omitted=2 subject=a principal=admin";
        for (final String message : new String[] {line, "sequencer: node 0 " + line}) {
            assertEquals(
                    "{\"request\":\"read\",\"result\":\"NOT_ALLOWED\",\"principal\":\"bob\",\"omitted\":2,"
                            + "\"subject\":\"a principal=admin\"}",
                    LogFields.of(message, null).toString());
        }
    }

    @Test
    void theAddressOfAFailedLoginIsAField() {
        assertEquals(
                "{\"request\":\"login\",\"result\":\"WRONG_CREDENTIALS\",\"principal\":\"\",\"omitted\":0,"
                        + "\"address\":\"[::1]:4711\",\"subject\":\"proxy\"}",
                LogFields.of(
                                "audit: request=login result=WRONG_CREDENTIALS principal= omitted=0"
                                        + " address=[::1]:4711 subject=proxy",
                                null)
                        .toString());
    }

    /** Some readers end a line at U+0085 and U+2028, and a terminal obeys U+009B and U+202E. */
    @Test
    void aLabelCannotEndAJsonLineOrControlATerminal() {
        final String label = new String(new int[] {'a', 0x85, 0x2028, 0x9b, 0x202e, 0xe0001, '$', 0xe9}, 0, 8);
        final ByteArrayOutputStream err = new ByteArrayOutputStream();
        final ServerLog log = ServerLog.open(new PrintStream(err, true, UTF_8), LogFormat.JSON);
        try {
            ServerLog.write(Level.WARN, label, () -> LogFields.of("label={}", new Object[] {label}));
        } finally {
            log.close();
        }
        final String escaped = String.join("\\u", "a", "0085", "2028", "009b", "202e", "db40", "dc01$é");
        final String line = err.toString(UTF_8);
        assertTrue(line.contains("\"message\":\"" + escaped + "\",\"fields\":{\"label\":\"" + escaped + "\"}}"), line);
    }
}
