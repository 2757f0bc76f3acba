package io.fencegate.storage.admission;

import io.fencegate.codecs.wire.LoginAcceptedEncoder;
import io.fencegate.codecs.wire.LoginChallengeEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.RequestRefusedEncoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.transport.PendingMessage;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the responses to a login one at a time, and keeps each until it is sent.
 *
 * <p>Not thread-safe.
 */
final class LoginPublisher {
    private static final int MESSAGE_LENGTH_MAX = 64;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final PendingMessage pending;
    private final UnsafeBuffer message;

    LoginPublisher(final PendingMessage.Output responses) {
        pending = new PendingMessage(responses, MESSAGE_LENGTH_MAX);
        message = pending.message();
    }

    /** Sends the pending message. Returns false under back pressure; no other message may be put until it succeeds. */
    boolean flush() {
        return pending.flush();
    }

    boolean isPending() {
        return pending.isPending();
    }

    void putChallenge(final byte[] bytes) {
        pending.put(new LoginChallengeEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .putChallenge(bytes, 0, bytes.length)
                .encodedLength());
    }

    void putAccepted() {
        pending.put(new LoginAcceptedEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .encodedLength());
    }

    void putRefused(final Verdict verdict, final int templateId) {
        pending.put(new RequestRefusedEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .correlationId(0)
                .templateId(templateId)
                .verdict((short) verdict.code())
                .encodedLength());
    }
}
