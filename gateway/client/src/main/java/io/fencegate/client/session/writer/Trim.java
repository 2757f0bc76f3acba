package io.fencegate.client.session.writer;

/**
 * A request to mark the resource as kept, and to give up its records before an offset.
 *
 * @param before the lowest offset that stays readable; not negative
 */
public record Trim(long before) implements Request {
    public Trim {
        if (before < 0) {
            throw new IllegalArgumentException("an offset cannot be negative: before=" + before);
        }
    }

    @Override
    public int count() {
        return 0;
    }
}
