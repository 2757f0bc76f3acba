package io.fencegate.benchmarks.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.server.EchoService;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Results;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.lease.Lease;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The parts of {@link AcquireBenchmark} on a sequencer of one node: right responses are counted, wrong ones end the run. */
@Tag("system")
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class AcquireBenchmarkTest {
    private static final String RESOURCE = "benchmarks/test";

    @TempDir
    Path directory;

    @Test
    void rightAnswersAreMeasured() throws Exception {
        try (Scratch logs = new Scratch(directory);
                Scratch buffers = new Scratch(directory);
                ClusterPair pair = pair(logs, buffers, EchoService::new)) {

            final Run run = new Run(directory, Effort.SMOKE, Idling.YIELD, Results.NONE, () -> false, what -> {});
            final List<Measure> rows = AcquireBenchmark.measure(run, pair);
            assertEquals(2, rows.size());
            rows.forEach(row -> assertEquals(
                    row.goal().evaluate(row.figures().get(0).spread().median()), row.outcome(), row::toString));
            rows.forEach(row -> assertTrue(row.figures().get(0).spread().median() > 0, row::toString));

            assertTrue(pair.leaders().matches("sequencer:0@\\d+,floor:0@\\d+"), pair::leaders);
            final double gatedPercent = pair.gatedPercent();
            assertTrue(gatedPercent >= 0, () -> "gatedPercent=" + gatedPercent);

            assertEquals(
                    2,
                    pair.ofSubject(new LeaseCycle(pair.client(), RESOURCE), 2).exchanges());
            aLeaseThatIsStillHeldIsNoNewGrant(pair);
        }
    }

    @Test
    void anElectionVoidsABlock() {
        ClusterPair.checkSame("sequencer:0@1,floor:2@0", "sequencer:0@1,floor:2@0");
        assertThrows(
                WrongResponseException.class,
                () -> ClusterPair.checkSame("sequencer:0@1,floor:2@0", "sequencer:0@2,floor:2@0"));
        assertThrows(
                WrongResponseException.class,
                () -> ClusterPair.checkSame("sequencer:none,floor:2@0", "sequencer:none,floor:2@0"));
    }

    /** What a release that did nothing would lead to. */
    private static void aLeaseThatIsStillHeldIsNoNewGrant(final ClusterPair pair) {
        final Duration ttl = Duration.ofMinutes(1);
        final FencegateClient client = pair.client();
        final GrantCheck check = new GrantCheck(RESOURCE, ttl.toMillis());
        final Lease lease = check.granted(client.acquire(RESOURCE, ttl, Duration.ZERO), client.clientId());
        final Lease same = client.acquire(RESOURCE, ttl, Duration.ZERO);
        assertThrows(WrongResponseException.class, () -> check.granted(same, client.clientId()));
        check.renewed(same, lease);
    }

    @Test
    void aBaselineThatEchoesOtherBytesEndsTheRun() throws Exception {
        try (Scratch logs = new Scratch(directory);
                Scratch buffers = new Scratch(directory);
                ClusterPair pair = pair(logs, buffers, LyingEcho::new)) {
            final WrongResponseException wrong =
                    assertThrows(WrongResponseException.class, () -> pair.ofBaseline(new byte[64], 1));
            assertTrue(wrong.getMessage().contains("the echo differs"), wrong::getMessage);
        }
    }

    private static ClusterPair pair(
            final Scratch logs, final Scratch buffers, final Supplier<? extends ClusteredService> baseline) {
        return new ClusterPair(1, logs.directory(), buffers.directory(), baseline);
    }

    /** Answers with one bit changed, in the last byte. */
    private static final class LyingEcho extends EchoService {
        private final UnsafeBuffer copy = new UnsafeBuffer(new byte[512]);

        @Override
        public void onSessionMessage(
                final ClientSession session,
                final long timestamp,
                final DirectBuffer buffer,
                final int offset,
                final int length,
                final Header header) {
            copy.putBytes(0, buffer, offset, length);
            copy.putByte(length - 1, (byte) (copy.getByte(length - 1) ^ 1));
            super.onSessionMessage(session, timestamp, copy, 0, length, header);
        }
    }
}
