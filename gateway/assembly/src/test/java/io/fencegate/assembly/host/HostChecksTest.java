package io.fencegate.assembly.host;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.client.connection.address.StatusReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The mistakes that keep {@code fencegate server} from starting. */
class HostChecksTest {
    private static final List<String> MEMBERS = List.of("a:1", "b:1", "c:1");

    @ParameterizedTest
    @ValueSource(strings = {"sequencer", "gateway"})
    void anotherMembersDataIsRefused(final String role, @TempDir final Path directory) throws IOException {
        Files.createDirectories(directory.resolve(role).resolve("node1"));

        assertDoesNotThrow(() -> HostChecks.requireOwnData(directory, 1));
        assertThrows(ConfigurationException.class, () -> HostChecks.requireOwnData(directory, 2));
    }

    @Test
    void anotherOrderIsRefusedUnlessAHostAgrees() {
        assertThrows(
                ConfigurationException.class,
                () -> HostChecks.requireSameOrder(MEMBERS, reports("sequencer", "b:1,a:1,c:1")));
        assertDoesNotThrow(
                () -> HostChecks.requireSameOrder(MEMBERS, reports("sequencer", "b:1,a:1,c:1", "a:1,b:1,c:1")));
        assertDoesNotThrow(() -> HostChecks.requireSameOrder(MEMBERS, reports("sequencer", "a:1,b:1,moved:1")));
    }

    @Test
    void anyOtherSecretFileIsRefused() {
        assertThrows(ConfigurationException.class, () -> HostChecks.requireSameSecret("1", reports("secret", "", "2")));
        assertDoesNotThrow(() -> HostChecks.requireSameSecret("1", reports("secret", "1", "2")));
        assertDoesNotThrow(() -> HostChecks.requireSameSecret("1", reports("secret", "1", "")));
        assertDoesNotThrow(() -> HostChecks.requireSameSecret("", reports("secret", "2")));
    }

    private static List<StatusReport> reports(final String field, final String... values) {
        return Stream.of(values)
                .map(value -> new StatusReport(Map.of(field, value), List.of()))
                .toList();
    }
}
