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
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.line.FrameReader;
import io.fencegate.storage.session.LoginAttempt;
import org.agrona.DirectBuffer;

/**
 * Reads the login of one client, a message at a time: what follows it is for whoever serves the client.
 *
 * <p>The admission agent's thread.
 */
final class LoginAdapter implements ControlledFragmentHandler {
    private static final int PART_OFFSET = WireLimits.HEADER_LENGTH + LoginEncodingDecoder.varDataEncodingOffset();
    private static final byte[] NOTHING = new byte[0];

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Logins logins;
    private final FrameReader requests;
    private final LoginAttempt attempt;
    private final LoginPublisher publisher;

    LoginAdapter(final Logins logins, final Image requests, final ExclusivePublication answers) {
        this.logins = logins;
        attempt = new LoginAttempt(logins.credentials());
        publisher = new LoginPublisher(answers);
        this.requests = FrameReader.of(requests, this, () -> refuse(attempt.onOther(), 0));
    }

    /** Goes on by a message at most; returns how far the login has come that the client knows of. */
    LoginAttempt.State poll() {
        if (!publisher.flush()) {
            return LoginAttempt.State.AWAITED;
        }
        final LoginAttempt.State told = attempt.state();
        if (told == LoginAttempt.State.AWAITED || told == LoginAttempt.State.CHALLENGED) {
            requests.poll(1);
        }
        return told;
    }

    @Override
    public Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header frame) {
        final boolean isWhole = (frame.flags() & FrameDescriptor.UNFRAGMENTED) == FrameDescriptor.UNFRAGMENTED;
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
    }

    /** Template of a message of this schema and version; 0 if it is none. */
    private int templateId(final DirectBuffer buffer, final int offset, final int length) {
        if (length < WireLimits.HEADER_LENGTH) {
            return 0;
        }
        header.wrap(buffer, offset);
        final boolean isKnown =
                header.schemaId() == MessageHeaderDecoder.SCHEMA_ID && SchemaHistory.WIRE.reads(header.version());
        return isKnown ? header.templateId() : 0;
    }

    /** The only part of a login's message; empty, which proves nothing, unless every length is as it must be. */
    private byte[] part(final DirectBuffer buffer, final int offset, final int length) {
        final int partLength = length - PART_OFFSET;
        final boolean isReadable = header.blockLength() == LoginDecoder.BLOCK_LENGTH
                && partLength >= 0
                && partLength <= LoginEncodingDecoder.lengthMaxValue()
                && partLength == (buffer.getShort(offset + WireLimits.HEADER_LENGTH, LoginDecoder.BYTE_ORDER) & 0xFFFF);
        if (!isReadable) {
            return NOTHING;
        }
        final byte[] part = new byte[partLength];
        buffer.getBytes(offset + PART_OFFSET, part);
        return part;
    }

    /** With what the names begin that the client may use, once it is let in. */
    NamePrefix prefix() {
        return attempt.prefix();
    }

    /** Who logged in, once the client is let in. */
    Principal principal() {
        return attempt.principal();
    }
}
