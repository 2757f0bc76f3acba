package io.fencegate.client.unload;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.runtime.ObjectMethods;
import java.util.List;

/**
 * JDK 17 links a record's {@code equals}, {@code hashCode} and {@code toString} through static method handles, each of
 * which keeps the last type that it was adapted to, and so that type's class loader. Thread-safe.
 */
public final class RecordMethodCache {
    private RecordMethodCache() {}

    /** Replaces the cached types with {@link String}, by linking the three methods for it. */
    public static void evict() {
        try {
            if (Runtime.version().feature() > 17
                    || RecordMethodCache.class.getClassLoader() == ClassLoader.getSystemClassLoader()) {
                return;
            }
            final MethodHandle getter = MethodHandles.identity(String.class);
            for (final String method : List.of("equals", "hashCode", "toString")) {
                ObjectMethods.bootstrap(
                        MethodHandles.lookup(), method, MethodHandle.class, String.class, "value", getter);
            }
        } catch (final Throwable ignored) {
            // The class loader stays until the JVM links another record, which is no reason to fail a close.
        }
    }
}
