package io.fencegate.core.grant;

/** Thrown when a ticket cannot be parsed. The message never includes the ticket's seal. */
public final class TicketException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    TicketException(final String message) {
        super(message);
    }
}
