package io.fencegate.client.file;

import java.io.IOException;

/** Thrown when a higher token has opened the resource in a {@link FencedFileStore}. Nothing was published. */
public final class StaleFileTokenException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The refused token. */
    private final long token;

    /** The token that fences it. */
    private final long fenceToken;

    StaleFileTokenException(final String resource, final long token, final long fenceToken) {
        super("The token is fenced by a higher one: resource=" + resource + " token=" + token + " fenceToken="
                + fenceToken + ". Stop writing, and acquire the lock again.");
        this.token = token;
        this.fenceToken = fenceToken;
    }

    /** {@return the refused token} */
    public long token() {
        return token;
    }

    /** {@return the token that fences it} */
    public long fenceToken() {
        return fenceToken;
    }
}
