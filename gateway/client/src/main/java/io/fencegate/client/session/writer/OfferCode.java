package io.fencegate.client.session.writer;

/** The reasons why an offered write was not queued. All are negative, whereas a sequence is not. */
public final class OfferCode {
    /** The payloads of unsettled writes leave no room for this one. */
    public static final long BACK_PRESSURED = -1;

    /** The writer was closed. */
    public static final long CLOSED = -3;

    /** The limit on writes whose outcome has not been reported is reached. */
    public static final long WINDOW_FULL = -4;

    /** The writer is not open yet, or has stopped. */
    public static final long NOT_OPEN = -5;

    /** The payload or the batch exceeds a limit of the gateway or of the window. */
    public static final long TOO_LARGE = -6;

    private OfferCode() {}
}
