package io.fencegate.storage.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a gateway with a bound floor responds to grants that are bound to the same floor, another, or none. */
class BoundSealsTest {
    private static final SealKey KEY = SealKey.parse("000102030405060708090a0b0c0d0e0f");
    private static final long FLOOR = BoundFloor.above(0, 5);
    private static final Map<String, Long> BINDINGS = Map.of("same", FLOOR, "other", FLOOR + 1, "none", 0L);

    @ParameterizedTest
    @CsvSource({
        // checks in, the seal's floor, token minus floor, verdict
        "true,  same,   9, OPENED",
        "true,  other,  9, BAD_SEAL",
        "true,  none,   9, BAD_SEAL",
        "true,  other, -1, STALE_TOKEN",
        "true,  none,  -1, STALE_TOKEN",
        "false, same,   9, OPENED",
        "false, other,  9, BAD_SEAL",
        "false, none,   9, OPENED",
    })
    void anOpenNeedsTheSealForThisFloor(
            final boolean checksIn, final String binding, final long above, final Verdict verdict) {
        final UnsafeBuffer name = new UnsafeBuffer(new byte[] {'a'});
        final Sealer sequencer = Sealer.of(KEY);
        sequencer.bind((buffer, offset, length) -> BINDINGS.get(binding), false);
        final long token = FLOOR + above;
        final OpenRequest open =
                new OpenRequest().name(name, 0, 1).grant(token, 7, sequencer.seal(token, 7, name, 0, 1));

        assertEquals(List.of(verdict), verdictsOf(open, checksIn));
    }

    private static List<Verdict> verdictsOf(final OpenRequest open, final boolean checksIn) {
        final MemoryRecorder recorder = new MemoryRecorder(new ArrayList<>());
        final ListCounters counters = new ListCounters();
        final Session session = new Session(SessionLimits.DEFAULT, 0);
        final Sealer sealer = Sealer.of(KEY);
        new GatewayScope(GatewayScope.DEFAULT.issuer(), Partition.WHOLE, checksIn).bindSeals(sealer, FLOOR);
        try (OffHeapFenceTable fences = new OffHeapFenceTable(8, 1 << 10, 8, 1)) {
            fences.raiseFloor(FLOOR);
            final ServingRules rules = new ServingRules(
                    new RulesContext(fences, sealer, recorder, recorder, false, GatewayScope.DEFAULT),
                    SessionLimits.DEFAULT,
                    (receiver, response, position) -> ResponseSink.Result.SENT,
                    counters);
            rules.requests().onHello(session, 1, 7, 1);
            rules.requests().onOpen(session, 2, open);
            session.responses().release(session, Long.MAX_VALUE, Long.MAX_VALUE, rules.sink());
        }
        return counters.verdicts;
    }
}
