package io.fencegate.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The fields of JSON log lines. */
class LogFieldsTest {
    @Test
    void anArgumentStaysOneValueOfItsFieldsType() {
        assertEquals(
                "{\"resource\":\"7\",\"label\":\"a"
                        + " token=9\",\"token\":9007199254740993,\"tokenText\":\"9007199254740993\"}",
                LogFields.of("{}: resource={} label={} token={}", new Object[] {"x=1", "7", "a token=9", (1L << 53) + 1
                        })
                        .toString());
    }

    @Test
    void aNameInAFinishedMessageCannotForgeAField() {
        final String name = "a revokedToken=8 holder=0b token=9 by=0c";
        final String message =
                "sequencer: node 0 revoked a lease: resource=" + name + " revokedToken=1 holder=0d token=2 by=0e";
        assertEquals(
                "{\"resource\":\"" + name + "\",\"revokedToken\":1,\"revokedTokenText\":\"1\",\"holder\":\"0d\","
                        + "\"token\":2,\"tokenText\":\"2\",\"by\":\"0e\"}",
                LogFields.of(message, null).toString());
        assertEquals("{}", LogFields.of("failed: " + message, null).toString());
    }
}
