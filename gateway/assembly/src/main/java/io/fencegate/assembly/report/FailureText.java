package io.fencegate.assembly.report;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Describes exceptions on one line. */
public final class FailureText {
    /** How many causes of a failure are looked at. */
    public static final int CAUSES_MAX = 4;

    private FailureText() {}

    /**
     * Describes a failed file operation in the operating system's words, with the file if it is known.
     *
     * @param failure an I/O exception, checked or wrapped
     */
    public static String reason(final Exception failure) {
        final Throwable cause = failure instanceof UncheckedIOException wrapper ? wrapper.getCause() : failure;
        return switch (cause) {
            case NoSuchFileException missing -> missing.getFile() + ": No such file or directory";
            case AccessDeniedException denied -> denied.getFile() + ": Permission denied";
            case FileSystemException file when file.getReason() == null -> describe(cause);
            default -> cause.getMessage() == null ? describe(cause) : oneLine(cause.getMessage());
        };
    }

    /** Returns the types and messages of a failure and its causes, on one line. */
    public static String describe(final Throwable failure) {
        final StringBuilder text = new StringBuilder();
        int depth = 0;
        for (Throwable cause = failure; cause != null && depth < CAUSES_MAX; cause = cause.getCause(), depth++) {
            text.append(depth == 0 ? "" : ", caused by ")
                    .append(cause.getClass().getSimpleName());
            if (cause.getMessage() != null) {
                text.append(": ").append(oneLine(cause.getMessage()));
            }
        }
        return text.toString();
    }

    /** Joins the lines of a message, which may be null. */
    public static String oneLine(final String message) {
        return message == null ? "" : message.strip().replaceAll("\\s*\\R\\s*", " ");
    }
}
