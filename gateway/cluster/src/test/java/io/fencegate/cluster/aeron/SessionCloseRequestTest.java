package io.fencegate.cluster.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionCloseRequestDecoder;
import io.fencegate.testsupport.Bytecode;
import org.junit.jupiter.api.Test;

/** Aeron reads the fabricated request, and cannot tell who has sent it. */
class SessionCloseRequestTest {
    @Test
    void aRequestNamesTheTermAndTheSession() {
        final SessionCloseRequestDecoder request = new SessionCloseRequestDecoder()
                .wrapAndApplyHeader(new SessionCloseRequest(3).encode(7), 0, new MessageHeaderDecoder());

        assertEquals(3, request.leadershipTermId());
        assertEquals(7, request.clusterSessionId());
    }

    @Test
    void aeronPassesOnOnlyTheTermAndTheSession() {
        final String ingress = Bytecode.of("io.aeron.cluster.IngressAdapter");

        assertTrue(ingress.contains("ConsensusModuleAgent.onSessionClose:(JJ)V"));
    }
}
