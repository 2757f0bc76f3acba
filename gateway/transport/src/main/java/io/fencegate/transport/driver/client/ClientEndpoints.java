package io.fencegate.transport.driver.client;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.fencegate.transport.driver.server.WakingReceiveEndpoint;
import io.fencegate.transport.net.HostAddresses;
import io.fencegate.transport.wakeup.LocalDriver;

/** Installs the channel endpoints and the name resolver of a client's embedded media driver. */
public final class ClientEndpoints {
    private ClientEndpoints() {}

    /** Installs each of them in the context of a driver that is not launched yet, unless it is configured already. */
    public static void install(final MediaDriver.Context context, final LocalDriver local) {
        if (context.receiveChannelEndpointSupplier() == null
                && System.getProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME) == null) {
            context.receiveChannelEndpointSupplier((channel, dispatcher, status, concluded) ->
                    new ResponseEndpoint(channel, dispatcher, status, concluded, local));
            local.waiters().enable();
        } else {
            WakingReceiveEndpoint.replaceValidating(context, local);
        }
        if (context.sendChannelEndpointSupplier() == null
                && System.getProperty(Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME) == null) {
            context.sendChannelEndpointSupplier(RequestEndpoint::new);
        }
        if (context.nameResolver() == null) {
            context.nameResolver(new ClientNameResolver(new HostAddresses(message -> {})));
        }
    }
}
