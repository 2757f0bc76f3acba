package io.fencegate.client.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The proxies that a search waits for, and those that it only tries on the side. */
class KnownProxiesTest {
    private final KnownProxies known =
            new KnownProxies(new ProxyAddresses(List.of(proxy("a")), true, null, null, null));

    @Test
    void aLoadBalancerStaysAloneUntilAHostHasWorked() {
        report("c1", 0, "x", "y");
        assertProxies("a", "x,y");
        known.onConnected(proxy("y"));
        assertProxies("a,y", "x");
        report("c1", 1, "x", "z");
        assertProxies("a", "x,z");
    }

    @Test
    void aHostOfTheUrlThatHasLeftBecomesASpare() {
        report("c1", 0, "a", "b");
        report("c1", 1, "b");
        assertProxies("a", "b");
        known.onConnected(proxy("b"));
        assertProxies("b", "a");
    }

    @Test
    void onlyTheNewestListOfTheFirstClusterCounts() {
        report("c1", 5, "b");
        report("c1", 5, "c");
        report("c1", 4, "x");
        report("c2", 6, "y");
        assertProxies("a", "b,c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"c1", "c1 -1 a:1", "c1 x a:1", "c? 1 a:1", "c1 1 a", "c1 1 a:0", "c1 1 a:65536"})
    void aMalformedListIsRefused(final String text) {
        assertThrows(FramingException.class, () -> Topology.parse(List.of(text.split(" "))));
    }

    private void report(final String cluster, final long version, final String... names) {
        known.onTopology(new Topology(
                cluster,
                version,
                Arrays.stream(names).map(name -> name + ":7379").toList()));
    }

    private void assertProxies(final String order, final String spares) {
        assertEquals(List.of(order, spares), List.of(names(known.order()), names(known.spares())));
    }

    private static String names(final ProxyAddresses addresses) {
        return addresses.proxies().stream()
                .map(InetSocketAddress::getHostString)
                .sorted()
                .collect(Collectors.joining(","));
    }

    private static InetSocketAddress proxy(final String name) {
        return InetSocketAddress.createUnresolved(name, 7379);
    }
}
