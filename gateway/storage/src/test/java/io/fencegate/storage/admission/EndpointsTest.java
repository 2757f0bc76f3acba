package io.fencegate.storage.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.ChannelUri;
import io.aeron.driver.Configuration;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

/** Where a gateway listens and answers is configuration, and no client's choice. */
class EndpointsTest {
    private final Endpoints endpoints = new Endpoints(true, "localhost:1000", "localhost:1001");

    @Test
    void answersWaitWhereClientsAskForThemAndAreSentToNoAddress() {
        final ChannelUri overUdp = ChannelUri.parse(endpoints.responsesChannel(false, 7));
        assertNull(overUdp.get("endpoint"));
        assertEquals("localhost:1001", overUdp.get("control"));
        assertEquals("response", overUdp.get("control-mode"));
        assertEquals("7", overUdp.get("response-correlation-id"));
        assertEquals(
                "ipc", ChannelUri.parse(endpoints.responsesChannel(true, 7)).media());
    }

    @Test
    void onlyResponsesThatStayOnThisHostGetLongFrames() throws UnknownHostException {
        assertEquals("|mtu=8192", Endpoints.localMtuOption("aeron:ipc"));
        assertEquals("|mtu=8192", mtuOption("127.0.0.2"));
        assertEquals("|mtu=8192", mtuOption("::1"));
        assertEquals("", mtuOption("192.0.2.127"));
        assertEquals("", mtuOption("2001:db8::1"));
    }

    private static String mtuOption(final String address) throws UnknownHostException {
        return Endpoints.localMtuOption(
                Configuration.sourceIdentity(new InetSocketAddress(InetAddress.getByName(address), 1000)));
    }

    @Test
    void anAddressBringsNoOtherOptionsIntoAChannel() {
        assertThrows(
                IllegalArgumentException.class, () -> new Endpoints(false, "localhost:1000|alias=x", "localhost:1001"));
        assertThrows(IllegalArgumentException.class, () -> new Endpoints(false, "localhost:1000", "localhost"));
        assertThrows(IllegalArgumentException.class, () -> new Endpoints(false, "localhost:1000", "localhost:1000"));
        assertThrows(IllegalArgumentException.class, () -> new Endpoints(false, "localhost:1000", null));
    }
}
