package io.fencegate.client.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.Offsets;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.core.grant.Verdict;
import org.junit.jupiter.api.Test;

/** The errors of a read. */
class CursorRequestTest {
    @Test
    void aDamagedRecordIsReportedWithItsOffsetOnlyIfThatIsKnown() {
        assertEquals("verdict=CORRUPT_PAYLOAD resource=orders offset=7", detailsOfDamageAt(7));
        assertEquals("verdict=CORRUPT_PAYLOAD resource=orders", detailsOfDamageAt(Offsets.FIRST));
    }

    private static String detailsOfDamageAt(final long offset) {
        final CursorRequest request = ReadStart.of("orders", offset).request(false, FetchCursor.Snapshots.SKIP);
        request.cursor().fail(Verdict.CORRUPT_PAYLOAD);
        return assertThrows(RefusedException.class, request::checkFailure).details();
    }
}
