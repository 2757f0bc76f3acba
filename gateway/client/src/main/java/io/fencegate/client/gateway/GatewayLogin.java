package io.fencegate.client.gateway;

import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.client.login.Login;
import io.fencegate.client.login.LoginExchange;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.LoginAcceptedDecoder;
import io.fencegate.codecs.wire.LoginChallengeDecoder;
import io.fencegate.codecs.wire.LoginEncoder;
import io.fencegate.codecs.wire.LoginProofEncoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.RequestRefusedDecoder;
import io.fencegate.codecs.wire.RequestRefusedEncoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.LoginPlace;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Logs one connection in if its gateway requires that, and passes all other messages to the next handler.
 *
 * <p>Used on the client's thread. It allocates only during a login.
 */
final class GatewayLogin implements FragmentHandler {
    private static final int MESSAGE_LENGTH_MAX = 128;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_LENGTH_MAX]);
    private final Login login;
    private final FragmentHandler next;
    private LoginExchange exchange;
    private int length;
    private boolean isInProgress;
    private boolean isServerAccepted;
    private boolean isServerRefused;

    GatewayLogin(final Login login, final FragmentHandler next) {
        this.login = login;
        this.next = next;
        isServerAccepted = !login.isServerSignatureRequired();
    }

    /** Takes a refusal, and starts a login at the first {@code LOGIN_REQUIRED}. Returns whether it did. */
    boolean start(final Verdict refusal) {
        if (refusal == Verdict.WRONG_CREDENTIALS && exchange != null) {
            exchange.onRefused();
        }
        if (refusal != Verdict.LOGIN_REQUIRED
                || exchange != null
                || !login.principal().isNamed()) {
            return false;
        }
        exchange = new LoginExchange(login, LoginPlace.GATEWAY);
        isInProgress = true;
        isServerAccepted = false;
        final byte[] hello = exchange.encodedCredentials();
        put(new LoginEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .putHello(hello, 0, hello.length)
                .encodedLength());
        return true;
    }

    /** Whether requests must wait for the login to finish. */
    boolean isInProgress() {
        return isInProgress;
    }

    /** Offers the pending login message, if there is one. Returns whether it was sent. */
    boolean flush(final RequestStream requests) {
        if (length > 0 && requests.offer(message, length) > 0) {
            length = 0;
            return true;
        }
        return false;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int size, final Header frame) {
        if (isServerAccepted) {
            next.onFragment(buffer, offset, size, frame);
        } else if (!isServerRefused) {
            onLoginFragment(buffer, offset, size, frame);
        }
    }

    private void onLoginFragment(final DirectBuffer buffer, final int offset, final int size, final Header frame) {
        final boolean isReadable = size >= WireLimits.HEADER_LENGTH
                && header.wrap(buffer, offset).schemaId() == MessageHeaderDecoder.SCHEMA_ID;
        final int templateId = isReadable ? header.templateId() : 0;
        final boolean isAcceptable = isInProgress && exchange.acceptsServer();
        if (isAcceptable && templateId == LoginAcceptedDecoder.TEMPLATE_ID) {
            isInProgress = false;
            isServerAccepted = true;
            exchange.onAccepted();
        } else if (isInProgress && templateId == LoginChallengeDecoder.TEMPLATE_ID) {
            onChallenge(buffer, offset + WireLimits.HEADER_LENGTH + header.blockLength(), offset + size);
        } else if (isAcceptable || templateId == RequestRefusedDecoder.TEMPLATE_ID) {
            next.onFragment(buffer, offset, size, frame);
        } else {
            refuseServer(frame);
        }
    }

    /**
     * Fails the login with {@code WRONG_CREDENTIALS}, because the gateway has not proved that it knows the credentials.
     */
    private void refuseServer(final Header frame) {
        if (exchange == null || exchange.lacksSignature()) {
            login.secrets().onGatewayUnsigned();
        }
        isServerRefused = true;
        isInProgress = true;
        length = 0;
        final int bodyLength = new RequestRefusedEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .correlationId(0)
                .templateId(LoginProofEncoder.TEMPLATE_ID)
                .verdict((short) Verdict.WRONG_CREDENTIALS.code())
                .encodedLength();
        next.onFragment(message, 0, WireLimits.HEADER_LENGTH + bodyLength, frame);
    }

    /** A malformed challenge gets an empty proof, which the gateway refuses. */
    private void onChallenge(final DirectBuffer buffer, final int part, final int end) {
        final int start = part + LoginChallengeDecoder.challengeHeaderLength();
        final byte[] challenge = new byte[Math.max(0, end - start)];
        buffer.getBytes(end - challenge.length, challenge);
        final byte[] proof = exchange.onChallenge(challenge);
        put(new LoginProofEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .putProof(proof, 0, proof.length)
                .encodedLength());
    }

    private void put(final int bodyLength) {
        SchemaHistory.WIRE.stamp(message);
        length = WireLimits.HEADER_LENGTH + bodyLength;
    }
}
