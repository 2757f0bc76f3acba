package io.fencegate.storage.flow;

import io.fencegate.codecs.WireTemplates;

/**
 * The requests that may be read now. While the journal's next segment is being prepared, a request that appends a
 * record stays unread, because it would be refused. Other sessions' requests go ahead, above all an open that fences
 * the writer that used up the space.
 */
public enum RequestFilter {
    /** Every request. */
    ALL,

    /** Every request except a write, an append or a trim. */
    NO_WRITE,

    /** Not even an open, because the reserve for fences is used up too. */
    NO_RECORD;

    /** Returns false if a request of this template, and so all later ones of its session, must stay unread. */
    public boolean accepts(final int templateId) {
        return switch (templateId) {
            case WireTemplates.WRITE, WireTemplates.WRITE_RUN, WireTemplates.APPEND, WireTemplates.TRIM -> this == ALL;
            case WireTemplates.OPEN, WireTemplates.OPEN_AND_WRITE -> this != NO_RECORD;
            default -> true;
        };
    }
}
