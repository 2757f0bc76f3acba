package io.fencegate.core.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The form of the lines, and their rate limit. */
class AuditLogTest {
    @Test
    void refusalsOverTheLimitAreCountedInTheNextLine() {
        final List<String> lines = new ArrayList<>();
        final AuditLog log = new AuditLog(lines::add);
        final Principal bob = new Principal("bob");
        final UnsafeBuffer name = new UnsafeBuffer("_trades".getBytes(StandardCharsets.US_ASCII));

        for (int i = 0; i < AuditLog.REFUSALS_PER_SECOND + 3; i++) {
            log.onNotAllowed(1000 + i, "acquire", bob, name, 1, 6);
        }
        log.onLoginRefused(2000, "WRONG_CREDENTIALS", bob, "10.0.0.7:4711", "gateway");
        log.onNotAllowed(2001, "changeKey", Principal.ANONYMOUS, null, 0, 0);

        assertEquals(
                List.of(
                        "audit: request=acquire result=NOT_ALLOWED principal=bob omitted=0 subject=trades",
                        "audit: request=login result=WRONG_CREDENTIALS principal=bob omitted=3 address=10.0.0.7:4711 subject=gateway",
                        "audit: request=changeKey result=NOT_ALLOWED principal= omitted=0 subject="),
                lines.subList(AuditLog.REFUSALS_PER_SECOND - 1, lines.size()));
    }
}
