package io.fencegate.client.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.ConnectionString;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The order in which clients try their proxies. */
class ProxyAddressesTest {
    private static final String URL = "fencegate+tcp://a:1,b:1,c:1";

    @Test
    void clientsUseEveryOrderUnlessTheListIsOrdered() {
        assertEquals(6, orders(URL).size());
        assertEquals(List.of(URL), orders(URL + "?order=listed"));
    }

    @Test
    void anUnknownOrderIsRefused() {
        final Exception refusal = assertThrows(IllegalArgumentException.class, () -> orders(URL + "?order=first"));
        assertTrue(refusal.getMessage().contains("random or listed"));
        assertThrows(IllegalArgumentException.class, () -> orders("fencegate://a?order=listed"));
    }

    private static List<String> orders(final String url) {
        final ProxyAddresses addresses = ConnectionString.parse(url).proxies().orElseThrow();
        return Stream.generate(() -> addresses.inSearchOrder().toString())
                .limit(1000)
                .distinct()
                .toList();
    }
}
