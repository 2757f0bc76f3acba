package io.fencegate.core.login;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.access.DataRights;
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.RuleSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which rules a gateway gets, of those that reach its process. */
class RuleRelayTest {
    private static final Principal ROOT = new Principal("root");
    private static final CredentialBook BOOK = CredentialBook.NONE.with(
            ROOT, LoginVerifier.ofNobody(new byte[1], new byte[1], LoginVerifier.ITERATIONS_MIN));

    private final RuleRelay relay = new RuleRelay();
    private final Credentials sequencer = relay.ofSequencer(BOOK, ROOT);
    private final Credentials gateway = relay.ofGateway(BOOK);

    @Test
    void polledRulesCountOnlyUntilAnOwnNodeReportsAndThenItsNewest() {
        final RuleSet polled = new RuleSet(3, List.of());
        final RuleSet own = new RuleSet(4, List.of());
        assertNull(gateway.rules());

        relay.supply(polled);
        assertSame(polled, gateway.rules());
        assertFalse(relay.hasOwnRules());

        sequencer.onRules(own);
        relay.supply(polled);
        sequencer.onRules(polled);
        assertSame(own, gateway.rules());
    }

    @Test
    void beforeTheFirstLoginOnlyTheOperatorHasRights() {
        sequencer.onRules(new RuleSet(0, List.of()));

        assertTrue(gateway.rules().rightsOf(ROOT, NamePrefix.NONE).includes(DataRights.ALL));
        assertTrue(DataRights.NONE.includes(gateway.rules().rightsOf(new Principal("app"), NamePrefix.NONE)));
    }
}
