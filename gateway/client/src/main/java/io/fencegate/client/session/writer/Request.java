package io.fencegate.client.session.writer;

/** An entry of a {@link WriteWindow} other than a plain write or a deletion. It needs a gateway that has offsets. */
public sealed interface Request permits Batch, Trim {
    /** Returns the number of its records, each of which takes a sequence and an offset. */
    int count();
}
