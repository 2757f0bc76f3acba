package io.fencegate.storage.admission;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.LoginDecoder;
import io.fencegate.codecs.wire.LoginEncodingDecoder;
import io.fencegate.codecs.wire.LoginProofDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.LoginAttempt;
import io.fencegate.storage.session.Permit;
import io.fencegate.storage.transport.FrameReader;
import io.fencegate.storage.trunk.StreamLogins;
import io.fencegate.storage.trunk.TrunkStream;
import org.agrona.DirectBuffer;

/**
 * Reads one client's login a message at a time, so that later requests remain for the agent that serves the client.
 *
 * <p>The admission agent's thread, or that of the agent that serves the client's trunk.
 */
final class LoginAdapter implements ControlledFragmentHandler, StreamLogins.Attempt {
    private static final int PART_OFFSET = WireLimits.HEADER_LENGTH + LoginEncodingDecoder.varDataEncodingOffset();
    private static final byte[] EMPTY = new byte[0];

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final LoginContext logins;
    private final Runnable readOne;
    private final String address;
    private final LoginAttempt attempt;
    private final LoginPublisher publisher;

    LoginAdapter(
            final LoginContext logins,
            final Image requests,
            final ExclusivePublication responses,
            final String address) {
        this.logins = logins;
        attempt = new LoginAttempt(logins.credentials());
        publisher = new LoginPublisher((message, length) -> responses.offer(message, 0, length));
        final FrameReader reader = FrameReader.of(requests, this, () -> refuse(attempt.onOther(), 0));
        readOne = () -> reader.poll(1);
        this.address = address;
    }

    LoginAdapter(final LoginContext logins, final TrunkStream stream) {
        this.logins = logins;
        attempt = new LoginAttempt(logins.credentials());
        publisher = new LoginPublisher((message, length) -> stream.offer(message, 0, message, length));
        readOne = () -> stream.poll(this, 1);
        address = stream.proxyAddress();
    }

    @Override
    public boolean isSending() {
        return publisher.isPending();
    }

    @Override
    public LoginAttempt.State poll() {
        if (!publisher.flush()) {
            return LoginAttempt.State.AWAITED;
        }
        final LoginAttempt.State state = attempt.state();
        if (state == LoginAttempt.State.AWAITED || state == LoginAttempt.State.CHALLENGED) {
            readOne.run();
        }
        return state;
    }

    @Override
    public Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header frame) {
        final boolean isWhole =
                frame == null || (frame.flags() & FrameDescriptor.UNFRAGMENTED) == FrameDescriptor.UNFRAGMENTED;
        final int templateId = isWhole ? templateId(buffer, offset, length) : 0;
        switch (templateId) {
            case LoginDecoder.TEMPLATE_ID:
                onLogin(part(buffer, offset, length));
                break;
            case LoginProofDecoder.TEMPLATE_ID:
                onProof(part(buffer, offset, length));
                break;
            default:
                refuse(attempt.onOther(), templateId);
                break;
        }
        return Action.CONTINUE;
    }

    private void onLogin(final byte[] hello) {
        final Verdict refusal = attempt.onLogin(hello, logins.nonce());
        if (refusal == null) {
            publisher.putChallenge(attempt.challenge().encode());
        } else {
            refuse(refusal, LoginDecoder.TEMPLATE_ID);
        }
    }

    private void onProof(final byte[] proof) {
        final Verdict refusal = attempt.onProof(proof);
        if (refusal == null && attempt.state() == LoginAttempt.State.CHALLENGED) {
            publisher.putChallenge(attempt.signature());
        } else if (refusal == null) {
            publisher.putAccepted();
        } else {
            refuse(refusal, LoginProofDecoder.TEMPLATE_ID);
        }
    }

    private void refuse(final Verdict verdict, final int templateId) {
        publisher.putRefused(verdict, templateId);
        logins.onRefused(verdict);
        // A client learns from a first refusal that it has to log in, which is no failed login.
        if (attempt.state() == LoginAttempt.State.REFUSED) {
            logins.onFailed(verdict, attempt.claimed(), address);
        }
    }

    /** Returns the message's template ID, or 0 if its schema or version is unknown. */
    private int templateId(final DirectBuffer buffer, final int offset, final int length) {
        if (length < WireLimits.HEADER_LENGTH) {
            return 0;
        }
        header.wrap(buffer, offset);
        final boolean isKnown =
                header.schemaId() == MessageHeaderDecoder.SCHEMA_ID && SchemaHistory.WIRE.reads(header.version());
        return isKnown ? header.templateId() : 0;
    }

    /**
     * Returns a login message's only field. If any length is wrong it returns an empty array, which fails the login.
     */
    private byte[] part(final DirectBuffer buffer, final int offset, final int length) {
        final int partLength = length - PART_OFFSET;
        final boolean isReadable = header.blockLength() == LoginDecoder.BLOCK_LENGTH
                && partLength >= 0
                && partLength <= LoginEncodingDecoder.lengthMaxValue()
                && partLength == (buffer.getShort(offset + WireLimits.HEADER_LENGTH, LoginDecoder.BYTE_ORDER) & 0xFFFF);
        if (!isReadable) {
            return EMPTY;
        }
        final byte[] part = new byte[partLength];
        buffer.getBytes(offset + PART_OFFSET, part);
        return part;
    }

    @Override
    public Permit permit() {
        return attempt.permit();
    }

    /** Returns whether the client has sent its name, and not its proof. */
    boolean isChallenged() {
        return attempt.state() == LoginAttempt.State.CHALLENGED;
    }
}
