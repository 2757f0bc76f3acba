package io.fencegate.client.gateway;

import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.client.login.Login;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.LoginAcceptedDecoder;
import io.fencegate.codecs.wire.LoginChallengeDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.verification.fuzz.Listener;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/** What a gateway answers to a client that logs in. */
public final class LoginResponseFuzz {
    private static final Login ALICE = Login.of("alice", "a secret of alice").acceptingUnsignedServers();

    private LoginResponseFuzz() {}

    /** Called by Jazzer. @param bytes any message */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final UnsafeBuffer message = quick(bytes);
        final Listener next = new Listener();
        final GatewayLogin login = new GatewayLogin(ALICE, next.as(FragmentHandler.class));
        login.start(Verdict.LOGIN_REQUIRED);
        login.onFragment(message, 0, bytes.length, null);
        final int templateId = templateId(message);
        if (login.isInProgress() == (templateId == LoginAcceptedDecoder.TEMPLATE_ID)) {
            throw new AssertionError("templateId=" + templateId + " isUnderWay=" + login.isInProgress());
        }
        if (templateId != LoginAcceptedDecoder.TEMPLATE_ID && templateId != LoginChallengeDecoder.TEMPLATE_ID) {
            next.mustHaveHeardOnce();
        }
    }

    private static int templateId(final UnsafeBuffer message) {
        if (message.capacity() < WireLimits.HEADER_LENGTH) {
            return 0;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
        return header.schemaId() == MessageHeaderDecoder.SCHEMA_ID ? header.templateId() : 0;
    }

    /** With the fewest iterations: a challenge ends with how slow its answer is, which may be a second. */
    private static UnsafeBuffer quick(final byte[] bytes) {
        final UnsafeBuffer message = new UnsafeBuffer(bytes.clone());
        final int iterations = bytes.length - Integer.BYTES;
        if (iterations >= WireLimits.HEADER_LENGTH
                && message.getInt(iterations, ByteOrder.LITTLE_ENDIAN) > LoginVerifier.ITERATIONS_MIN) {
            message.putInt(iterations, LoginVerifier.ITERATIONS_MIN, ByteOrder.LITTLE_ENDIAN);
        }
        return message;
    }
}
