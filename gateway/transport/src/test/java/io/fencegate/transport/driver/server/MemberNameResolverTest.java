package io.fencegate.transport.driver.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.testsupport.Await;
import io.fencegate.transport.net.HostAddresses;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which names a node asks the machine for. */
class MemberNameResolverTest {
    private static final MemberNameResolver NAMES = resolverOf("127.0.0.1");

    private static MemberNameResolver resolverOf(final String peer) {
        return new MemberNameResolver(
                List.of("localhost", peer),
                "localhost",
                InetAddress.getLoopbackAddress(),
                new HostAddresses(line -> {}));
    }

    private static InetAddress resolve(final MemberNameResolver names, final String name) {
        return names.resolve(name, "endpoint", false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "0.0.0.0", "255.255.255.255", "::1", "localhost"})
    void addressesAndThisMachineAreKnown(final String name) {
        assertNotNull(resolve(NAMES, name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"256.1.1.1", "1.2.3", "1", "", "worker-17", "localhost.", "1.2.3.4.5"})
    void whatANameServerWouldBeAskedForIsNot(final String name) {
        assertNull(resolve(NAMES, name));
    }

    @Test
    void aNameIsLookedUpOnlyIfItIsAMembers() throws Exception {
        final String host = InetAddress.getLocalHost().getHostName();
        assertNull(resolve(NAMES, host));
        final MemberNameResolver names = resolverOf(host);
        try {
            Await.until(() -> resolve(names, host) != null, () -> "unresolved: " + host);
            assertEquals(InetAddress.getByName(host), resolve(names, host));
        } finally {
            names.onClose();
        }
    }
}
