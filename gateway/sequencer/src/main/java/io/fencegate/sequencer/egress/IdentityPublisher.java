package io.fencegate.sequencer.egress;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.codecs.wire.HolderIdentityEncoder;
import io.fencegate.core.access.Principal;
import io.fencegate.core.lease.command.Label;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes and offers {@code HolderIdentity} without allocating. Runs on the service thread. */
public final class IdentityPublisher {
    private final EgressBuffer out = new EgressBuffer();
    private final HolderIdentityEncoder identity = new HolderIdentityEncoder();
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[Principal.NAME_LENGTH_MAX]);

    /** Sends a holder's identity. Returns false if the session did not accept it. */
    public boolean onIdentity(
            final ClientSession session, final long holder, final Label label, final Principal principal) {
        final int nameLength = name.putStringWithoutLengthAscii(0, principal.name());
        identity.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .clientId(holder)
                .putLabel(label.bytes(), 0, label.length())
                .putPrincipal(name, 0, nameLength);
        return out.send(session, identity.encodedLength());
    }
}
