package io.fencegate.transport.link;

import java.io.IOException;
import java.io.Serial;

/** The other side of a {@link Link} does not use TLS, and this side is sealed. */
public final class UnsealedPeerException extends IOException {
    @Serial
    private static final long serialVersionUID = 1;

    UnsealedPeerException(final IOException cause) {
        super("the peer does not use TLS, as if it ran 0.5.0 or had no seal key", cause);
    }
}
