package io.fencegate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.ConnectionString;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How a client gets its label. */
class ClientLabelTest {
    private final ClientConfig config = ClientConfig.of("/tmp/aeron");

    @Test
    void theDefaultIsHostAndPid() {
        assertTrue(config.label().matches(".+:" + ProcessHandle.current().pid()), config.label());
    }

    @Test
    void aLongHostNameIsTruncatedBetweenCharactersAndThePidStays() {
        assertEquals("é".repeat(61) + ":4711", DefaultLabel.of("é".repeat(100), 4711));
        assertEquals("ab:1", DefaultLabel.of("a\tb", 1));
    }

    @Test
    void aLabelSurvivesOtherChanges() {
        assertEquals("billing 1", config.withLabel("billing 1").withClientId(5).label());
        assertEquals("", config.withLabel("").label());
    }

    @Test
    void invalidLabelsAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> config.withLabel("a".repeat(129)));
        assertThrows(IllegalArgumentException.class, () -> config.withLabel("a\nb"));
        assertThrows(IllegalArgumentException.class, () -> config.withLabel(null));
        assertThrows(IllegalArgumentException.class, () -> ConnectionString.parse("fencegate:local?label=a%0Ab"));
    }

    @Test
    void theConnectionStringCarriesALabel() {
        assertEquals(
                Optional.of("web 1@eu"),
                ConnectionString.parse("fencegate://a?label=web%201@eu").label());
        assertEquals(Optional.empty(), ConnectionString.parse("fencegate://a").label());
    }
}
