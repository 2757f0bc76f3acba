package io.fencegate.proxy.upstream;

import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.codecs.wire.HelloDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.RequestRefusedDecoder;
import io.fencegate.codecs.wire.RequestRefusedEncoder;
import io.fencegate.codecs.wire.WelcomeDecoder;
import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Follows the start of one stream's session, so that the proxy can refuse a {@code Hello} for a member that does not
 * lead. A client that searches for the leader then costs the other members nothing, not even a login.
 */
final class HelloScreen {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Client client;
    private boolean isWelcomed;

    /** What the streams of one client to one partition share. */
    static final class Client {
        private final boolean hasLogin;

        /** A client gives up only when a majority refuses its login, so after one refusal it asks them all. */
        private boolean isLoginRefused;

        Client(final boolean hasLogin) {
            this.hasLogin = hasLogin;
        }
    }

    HelloScreen(final Client client) {
        this.client = client;
    }

    /** Returns whether a request is a {@code Hello} that the proxy may refuse by itself. */
    boolean mayRefuse(final DirectBuffer buffer, final int offset, final int length) {
        return !client.isLoginRefused && is(WireTemplates.HELLO, HelloDecoder.BLOCK_LENGTH, buffer, offset, length);
    }

    /** Returns what a member that does not lead would respond to a {@code Hello}. */
    DirectBuffer refusalOf(final DirectBuffer hello, final int offset) {
        final UnsafeBuffer refusal =
                new UnsafeBuffer(new byte[WireLimits.HEADER_LENGTH + RequestRefusedEncoder.BLOCK_LENGTH]);
        new RequestRefusedEncoder()
                .wrapAndApplyHeader(refusal, 0, new MessageHeaderEncoder())
                .correlationId(new HelloDecoder()
                        .wrapAndApplyHeader(hello, offset, header)
                        .correlationId())
                .templateId(WireTemplates.HELLO)
                .verdict((short) Verdict.RECOVERING.code());
        return refusal;
    }

    /** Returns whether a request is a keep-alive, which a session in a trunk does not need. */
    boolean isNeedless(final DirectBuffer buffer, final int offset, final int length) {
        return isWelcomed && is(WireTemplates.KEEP_ALIVE, 0, buffer, offset, length);
    }

    void onResponse(final DirectBuffer buffer, final int offset, final int length) {
        if (isWelcomed) {
            return;
        }
        if (is(WelcomeDecoder.TEMPLATE_ID, 0, buffer, offset, length)) {
            isWelcomed = true;
            client.isLoginRefused = false;
        } else if (is(RequestRefusedDecoder.TEMPLATE_ID, RequestRefusedDecoder.BLOCK_LENGTH, buffer, offset, length)) {
            final int verdict = new RequestRefusedDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .verdict();
            client.isLoginRefused |= verdict == Verdict.WRONG_CREDENTIALS.code()
                    || verdict == Verdict.LOGIN_REQUIRED.code() && !client.hasLogin;
        }
    }

    private boolean is(
            final int templateId,
            final int blockLength,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return length >= WireLimits.HEADER_LENGTH + blockLength
                && header.wrap(buffer, offset).templateId() == templateId
                && header.schemaId() == MessageHeaderDecoder.SCHEMA_ID;
    }
}
