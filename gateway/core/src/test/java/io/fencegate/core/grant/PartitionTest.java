package io.fencegate.core.grant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Routing is stored with the data, so it must never change. */
class PartitionTest {
    /** Computed by another implementation of the documented hash. */
    @ParameterizedTest
    @CsvSource({"orders, 2, 1", "orders, 7, 0", "orders/shard-7, 100, 52", "größe, 1024, 1000", "a, 1, 0"})
    void aNameHasItsPartition(final String name, final int count, final int index) {
        assertEquals(index, Partition.indexOf(name, count));
    }

    @Test
    void numberedNamesSpreadEvenly() {
        final int[] counts = new int[100];
        for (int i = 0; i < 100_000; i++) {
            counts[Partition.indexOf("order-" + i, counts.length)]++;
        }

        assertTrue(Arrays.stream(counts).allMatch(count -> count > 850 && count < 1150), Arrays.toString(counts));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "2/2", "-1/2", "0/0", "0/1025", "a/b", "0/2/3", "99999999999/2"})
    void anInvalidPartitionIsRefused(final String text) {
        assertThrows(IllegalArgumentException.class, () -> Partition.parse(text));
    }
}
