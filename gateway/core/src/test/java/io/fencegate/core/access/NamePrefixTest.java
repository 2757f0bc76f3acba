package io.fencegate.core.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With what a name begins, by its bytes. */
class NamePrefixTest {
    @ParameterizedTest
    @CsvSource({
        "'', a, true",
        "orders/, orders/1, true",
        "orders/, orders/, true",
        "orders/, orders, false",
        "orders/, orderz/1, false",
        "orders/, Orders/1, false",
        "é, éa, true",
        "é, è, false"
    })
    void aNameBeginsWithItOrNot(final String prefix, final String name, final boolean isBeginning) {
        final byte[] bytes = ("?" + name).getBytes(StandardCharsets.UTF_8);

        assertEquals(
                isBeginning,
                DataRights.within(new NamePrefix(prefix))
                        .allows(Right.WRITE, new UnsafeBuffer(bytes), 1, bytes.length - 1));
    }

    @Test
    void whatNoNameBeginsWithIsNone() {
        assertThrows(IllegalArgumentException.class, () -> new NamePrefix("a\nb"));
        assertThrows(IllegalArgumentException.class, () -> new NamePrefix("x".repeat(129)));
    }
}
