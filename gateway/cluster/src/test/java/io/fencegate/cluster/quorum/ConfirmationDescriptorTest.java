package io.fencegate.cluster.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which confirmations come from a release before 0.5.0. */
class ConfirmationDescriptorTest {
    private static final long LOG_TERM = 3;

    @ParameterizedTest
    @CsvSource({"32, 3, true", "56, 3, true", "64, 3, false", "72, 3, false", "32, 4, false"})
    void onlyTheRefusalOfAStaleLeaderMayBeShort(final int length, final long voteTerm, final boolean isEarlier) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[length]);
        ConfirmationDescriptor.encode(message, 1, 0, LOG_TERM, voteTerm, 0);

        assertEquals(isEarlier, ConfirmationDescriptor.isOfEarlierRelease(message, 0, length));
    }
}
