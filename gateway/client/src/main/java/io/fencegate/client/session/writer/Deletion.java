package io.fencegate.client.session.writer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Internal: lets a deletion take the path of a write. */
public final class Deletion {
    /** Offer this very buffer, with length 0, to delete the resource. */
    public static final DirectBuffer PAYLOAD = new UnsafeBuffer(new byte[0]);

    private Deletion() {}
}
