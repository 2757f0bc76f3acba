package io.fencegate.core.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.TokenSequence;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Many clients that ask much: what is remembered of them all fits into the memory of a node. */
class CrowdedAnswersTest {
    private static final int CLIENTS = 3_000;
    private static final int REQUESTS = LeaseLimits.DEFAULT.answersPerClient();
    private static final int ANSWERS_MAX = 300_000;

    private final ResponseLog log = new ResponseLog();
    private final TokenSequence tokens = new TokenSequence();
    private final LeaseTable table =
            new LeaseTable(new LiveLimits(LeaseLimits.DEFAULT), tokens, log, log, clientId -> true);
    private final UnsafeBuffer name = new UnsafeBuffer("orders".getBytes(StandardCharsets.US_ASCII));

    @Test
    void ofVeryManyAnswersEachClientKeepsItsLastOnes() {
        for (long client = 1; client <= CLIENTS; client++) {
            for (long request = 1; request <= REQUESTS; request++) {
                table.release(
                        new DecodedCommand()
                                .from(client, request)
                                .name(name, 0, name.capacity())
                                .arguments(1, 0, 0),
                        1);
                log.take();
            }
        }
        long answers = 0;
        for (long client = 1; client <= CLIENTS; client++) {
            answers += table.cache().find(client).responseCount();
        }
        final long kept = answers;
        assertTrue(kept < ANSWERS_MAX, () -> "answers=" + kept);
        assertEquals(REQUESTS, table.cache().find(1).responseCount(), "nobody loses what was there");
        assertTrue(table.cache().find(CLIENTS).responseCount() >= 16);

        tokens.onTerm(0);
        table.enableSharedSessions();
        final long holder = CLIENTS + 1;
        for (int request = 1; request <= 128; request++) {
            name.putStringWithoutLengthAscii(0, "%06d".formatted(request));
            table.acquire(
                    new DecodedCommand()
                            .from(holder, request)
                            .name(name, 0, name.capacity())
                            .arguments(0, 1000, 0),
                    1);
        }
        assertEquals(128, table.cache().find(holder).responseCount(), "a client with many leases keeps more");
    }
}
