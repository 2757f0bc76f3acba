package io.fencegate.client.relay;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a sleeping client acts. */
class SleepPlanTest {
    @ParameterizedTest
    @CsvSource({"-5, 4, 0", "3, 4, 1", "9, 4, 3", "1200, 4, 4", "9, 0, 0"})
    void clientsOfALostProxyReconnectInTheOrderOfTheirRenewals(
            final long renewalS, final long loadDelayS, final long expectedS) {
        final SleepPlan plan = new SleepPlan();
        plan.onRenewalDue(SECONDS.toNanos(renewalS));
        assertEquals(SECONDS.toNanos(expectedS), plan.reconnectDelayNs(0, SECONDS.toNanos(loadDelayS)));
    }
}
