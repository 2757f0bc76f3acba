package io.fencegate.client.secret;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** A value is shared only between equal inputs. */
class DerivedCacheTest {
    private final DerivedCache<Object> cache = new DerivedCache<>(2);

    @Test
    void otherInputsGetAnotherValueAndEvictTheLeastRecentlyUsed() {
        final Object used = get("ab", "c");
        final Object unused = get("a", "bc");
        assertNotSame(used, unused);
        assertSame(used, get("ab", "c"));
        assertNotSame(used, get("ab", "d"));
        assertSame(used, get("ab", "c"));
        assertNotSame(unused, get("a", "bc"));
    }

    private Object get(final String secret, final String salt) {
        return cache.get(Object::new, secret.getBytes(StandardCharsets.UTF_8), salt.getBytes(StandardCharsets.UTF_8));
    }
}
