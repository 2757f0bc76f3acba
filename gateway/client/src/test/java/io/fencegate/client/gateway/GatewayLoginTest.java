package io.fencegate.client.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.login.Login;
import io.fencegate.codecs.wire.LoginAcceptedEncoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.RequestRefusedDecoder;
import io.fencegate.codecs.wire.WelcomeEncoder;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that requires the server signature takes nothing from a gateway that omits it. */
class GatewayLoginTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnsignedGatewayIsRefusedOnce(final boolean asksForLogin) {
        final List<Integer> verdicts = new ArrayList<>();
        final Login alice = Login.of("alice", "a secret of alice").requiringServerSignature();
        final GatewayLogin login = new GatewayLogin(
                alice,
                (buffer, offset, length, header) -> verdicts.add((int) new RequestRefusedDecoder()
                        .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                        .verdict()));
        final UnsafeBuffer message = new UnsafeBuffer(new byte[128]);
        if (asksForLogin) {
            login.start(Verdict.LOGIN_REQUIRED);
            new LoginAcceptedEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
            login.onFragment(message, 0, MessageHeaderEncoder.ENCODED_LENGTH, null);
        }
        new WelcomeEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
        login.onFragment(message, 0, message.capacity(), null);

        assertEquals(List.of(Verdict.WRONG_CREDENTIALS.code()), verdicts);
        assertTrue(login.isInProgress(), "no request may be sent");
        assertTrue(alice.secrets().isGatewayUnsigned());
    }
}
