package io.fencegate.jdbc.internal;

import io.fencegate.client.connection.HeldLock;
import java.util.ArrayList;
import java.util.List;

/** The claims of one call, which keep their leases until it returns. */
public final class Claims implements AutoCloseable {
    private final List<Claim> list = new ArrayList<>();

    /** The locks are in the order in which every holder enters their fences. */
    public Claims(final List<HeldLock> locks) {
        try {
            locks.forEach(lock -> list.add(new Claim(lock)));
        } catch (final RuntimeException unusable) {
            close();
            throw unusable;
        }
    }

    public List<Claim> list() {
        return list;
    }

    @Override
    public void close() {
        list.forEach(Claim::close);
    }
}
