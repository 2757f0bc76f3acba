package io.fencegate.core.fence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Ticket;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A journal takes one issuer's tokens, until a floor is set above all its fences. */
class IssuerBindingTest {
    private static final long FIRST = Issuer.parse("etcd:first").mark();
    private static final long SECOND = Issuer.parse("etcd:second").mark();

    private final FenceTable fences = new MapFenceTable(4, 64, 1);

    @Test
    void theFirstIssuerOfTheKindBindsTheJournalAlsoAfterARestart() {
        final IssuerBinding binding = bind("etcd");
        assertTrue(binding.allows(SECOND));
        assertFalse(binding.allows(Issuer.parse("zookeeper:first").mark()));
        assertFalse(binding.allows(0));

        binding.onRaised(7, FIRST);
        raise(7, FIRST);

        for (final IssuerBinding bound : new IssuerBinding[] {binding, bind("etcd")}) {
            assertTrue(bound.allows(FIRST));
            assertFalse(bound.allows(SECOND));
            assertFalse(bound.allows(Issuer.UNNAMED.mark()));
            assertEquals(7, bound.tokenHighest());
        }
    }

    @Test
    void onlyAFloorAboveEveryFenceEndsTheBinding() {
        raise(7, FIRST);

        fences.raiseFloor(7);
        assertTrue(bind("etcd:second").hasForeignFence());
        assertTrue(bind("sequencer").hasForeignFence());

        fences.raiseFloor(8);
        assertFalse(bind("sequencer").hasForeignFence());
        assertTrue(bind("etcd:second").allows(SECOND));
        assertFalse(bind("etcd:second").allows(FIRST));
    }

    @Test
    void anExternalTokenNeedsNoSerialButLeavesRoomForAFloor() {
        final long withoutSerial = 1L << 40;
        final Grant grant = Issuer.UNNAMED.grant("orders", withoutSerial);

        assertEquals(grant, Ticket.parse(Ticket.format(grant)));
        assertTrue(bind("counter").isWellFormed(withoutSerial));
        assertFalse(bind("sequencer").isWellFormed(withoutSerial));
        assertFalse(bind("counter").isWellFormed(IssuerBinding.RANGE + 1));
        fences.raiseFloor(IssuerBinding.RANGE);
        assertTrue(bind("counter").isWellFormed(IssuerBinding.RANGE + 1));
    }

    @Test
    void aBareNumberBindsOnlyAJournalOfCounters() {
        assertTrue(bind("counter").allows(Issuer.UNNAMED.mark()));
        assertFalse(bind("etcd").allows(Issuer.UNNAMED.mark()));
        assertFalse(bind("zookeeper").allows(Issuer.UNNAMED.mark()));
    }

    @Test
    void aStoredJournalThatABareNumberHasBoundKeepsItsIssuer() {
        raise(1, Issuer.UNNAMED.mark());

        assertFalse(bind("etcd").hasForeignFence());
        assertTrue(bind("etcd").allows(Issuer.UNNAMED.mark()));
        assertFalse(bind("etcd").allows(FIRST));
        assertTrue(bind("etcd:first").hasForeignFence());
        assertTrue(bind("sequencer").hasForeignFence());
    }

    @Test
    void countersAreNotOrderedAcrossResources() {
        raise(1, Issuer.UNNAMED.mark());

        assertFalse(bind("zookeeper").isOrderedAcrossResources());
    }

    private IssuerBinding bind(final String rule) {
        return new IssuerBinding(IssuerRule.parse(rule), fences);
    }

    private void raise(final long token, final long seal) {
        fences.raise(
                new OpenRequest().name(new UnsafeBuffer(new byte[] {'a'}), 0, 1).grant(token, 1, seal));
    }
}
