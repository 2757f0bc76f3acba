package io.fencegate.transport.link;

import java.io.IOException;
import java.io.Serial;

/** The two sides of a {@link Link} have no live seal key in common. */
public final class WrongKeyException extends IOException {
    @Serial
    private static final long serialVersionUID = 1;

    /** Creates the exception. */
    public WrongKeyException() {
        super("the peer has another secret or seal key, or one that is retired");
    }
}
