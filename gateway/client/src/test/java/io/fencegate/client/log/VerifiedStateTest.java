package io.fencegate.client.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A verified state stores only a snapshot that loads as the same value. */
class VerifiedStateTest {
    private final List<Integer> numbers = new ArrayList<>(List.of(1, 2));
    private final ByteArrayOutputStream stored = new ByteArrayOutputStream();

    @Test
    void aRightSnapshotIsStoredAsTheStateWroteIt() throws IOException {
        save(String::valueOf);
        final List<Integer> loaded = new ArrayList<>();
        stateOf(loaded, String::valueOf).load(new DataInputStream(new ByteArrayInputStream(stored.toByteArray())));
        assertEquals(List.of(1, 2), loaded);
    }

    @Test
    void aSnapshotThatDoesNotLoadIsNotStored() {
        final IOException failure = assertThrows(IOException.class, () -> save(number -> "#" + number));
        assertInstanceOf(NumberFormatException.class, failure.getCause());
        assertEquals(0, stored.size());
    }

    @Test
    void aSnapshotThatLoadsAsAnotherValueIsNotStored() {
        final IOException failure = assertThrows(IOException.class, () -> save(number -> "-" + number));
        assertTrue(failure.getMessage().contains("loads another state"), failure.getMessage());
        assertEquals(0, stored.size());
        assertEquals(List.of(1, 2), numbers);
    }

    private void save(final Function<Integer, String> format) throws IOException {
        final LogState state = stateOf(numbers, format).verifiedBy(snapshot -> {
            final List<Integer> copy = new ArrayList<>();
            stateOf(copy, format).load(snapshot);
            return copy.equals(numbers);
        });
        state.save(new DataOutputStream(stored));
    }

    private static LogState stateOf(final List<Integer> list, final Function<Integer, String> format) {
        return LogState.ofText(
                text -> list.add(Integer.valueOf(text)), () -> list.stream().map(format), list::clear);
    }
}
