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

    /** Every request except a write. */
    NO_WRITE,

    /** Every request except a write or an open, because the reserve for fences is used up too. */
    NO_RECORD;

    /** Returns false if a request of this template, and so all later ones of its session, must stay unread. */
    public boolean accepts(final int templateId) {
        return this == ALL
                || templateId != WireTemplates.WRITE && (this == NO_WRITE || templateId != WireTemplates.OPEN);
    }
}
