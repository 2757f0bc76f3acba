package io.fencegate.codecs.text;

import java.io.IOException;

/** Thrown for a directory, or a file that is too long or is not text. The message starts with a verb: "is too long". */
public final class UnusableFileException extends IOException {
    private static final long serialVersionUID = 1L;

    UnusableFileException(final String message) {
        super(message);
    }
}
