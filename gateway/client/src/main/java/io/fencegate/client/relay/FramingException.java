package io.fencegate.client.relay;

import java.io.IOException;

/** The other side has broken the relay protocol, so the connection must be closed. */
public final class FramingException extends IOException {
    private static final long serialVersionUID = 1L;

    public FramingException(final String problem) {
        super("invalid relay frame: " + problem);
    }
}
