package io.fencegate.verification.fuzz;

import io.fencegate.core.fence.OpenRequest;
import java.lang.reflect.Proxy;
import org.agrona.DirectBuffer;

/**
 * Stands where a decoder hands on what it has read, whatever interface that is: hears how often it was called, and looks at
 * every name that it was given.
 */
public final class Listener {
    private int calls;

    /**
     * The listener as the decoder wants it.
     *
     * @param type of the interface
     * @param <T> the interface
     * @return that which hears every call
     */
    public <T> T as(final Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            calls++;
            for (final Object argument : args == null ? new Object[0] : args) {
                look(argument);
            }
            return method.getReturnType() == boolean.class ? Boolean.TRUE : null;
        }));
    }

    private static void look(final Object argument) {
        if (argument instanceof OpenRequest open) {
            final DirectBuffer name = open.nameBuffer();
            name.boundsCheck(open.nameOffset(), open.nameLength());
        }
    }

    /** Whatever comes in leads to one call and no other: neither silence nor two answers. */
    public void mustHaveHeardOnce() {
        if (calls != 1) {
            throw new AssertionError("calls=" + calls);
        }
    }
}
