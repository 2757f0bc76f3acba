package io.fencegate.tuning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The reports of each time daemon. */
class TimeSourceCheckTest {
    private static final String TWO = """
            ^,*,192.0.2.1,2,6,377,31,-0.000012000,-0.000020000,0.011000000
            ^,+,192.0.2.2,2,6,377,30,0.002100000,0.002100000,0.020000000
            """;

    @Test
    void threeSourcesThatAgreePass() {
        assertFinding(
                Health.OK,
                "daemon=chrony reachable=3 agreeing=3 majority=true",
                "chronyc",
                TWO + "^,-,192.0.2.3,2,6,377,2,0.009,0.009,0.03\n");
    }

    @Test
    void anUnreachableSourceDoesNotCount() {
        assertFinding(
                Health.WARN,
                "daemon=chrony reachable=2 agreeing=2 majority=true",
                "chronyc",
                TWO + "^,?,192.0.2.3,0,6,0,4294967295,0.0,0.0,0.0\n");
    }

    @Test
    void anOutlierIsNamed() {
        assertFinding(
                Health.WARN,
                "daemon=chrony reachable=3 agreeing=2 majority=true outlier=192.0.2.3(+1500ms)",
                "chronyc",
                TWO + "^,-,192.0.2.3,2,6,377,2,1.5,1.5,0.03\n");
    }

    @Test
    void ntpdWithoutAMajorityWarns() {
        assertFinding(
                Health.WARN,
                "daemon=ntpd reachable=3 agreeing=1 majority=false outlier=192.0.2.2(-900ms) outlier=192.0.2.3(+4ms)",
                "ntpq",
                """
                     remote           refid      st t when poll reach   delay   offset  jitter
                ==============================================================================
                 pool.example    .POOL.          16 p    -   64    0    0.000    0.000   0.000
                *192.0.2.1       .GPS.            1 u   12   64  377    1.204   +0.310   0.052
                +192.0.2.2       192.0.2.9        2 u   40   64  377    8.117 -900.100   0.331
                x192.0.2.3       192.0.2.9        2 u   41   64  377    8.117    4.000   0.331
                """);
    }

    @Test
    void timesyncdHasOneSourceAndNoDaemonHasNone() {
        assertFinding(
                Health.WARN, "daemon=timesyncd reachable=1 agreeing=1 majority=true", "timedatectl", "ntp.example\n");
        assertFinding(Health.WARN, "no running chrony, ntpd or timesyncd was found", "ntpq", "");
    }

    private static void assertFinding(
            final Health health, final String found, final String program, final String report) {
        final Finding finding = new TimeSourceCheck(new MadeUpHost().timeDaemon(program, report)).timeSources();
        assertEquals(found + "; clocks affect lease timing and audit times, never safety", finding.found());
        assertEquals(health, finding.health());
    }
}
