package io.fencegate.transport.driver.client;

import io.aeron.driver.DefaultNameResolver;
import io.fencegate.transport.net.HostAddresses;
import java.net.InetAddress;

/**
 * Resolves names for a client's media driver without waiting long for a name server. The driver runs one command at a
 * time, so one slow name would keep the client from all servers.
 *
 * <p>Thread-safe.
 */
public final class ClientNameResolver extends DefaultNameResolver {
    private final HostAddresses addresses;

    /** Creates a resolver that closes {@code addresses} with its driver. */
    public ClientNameResolver(final HostAddresses addresses) {
        this.addresses = addresses;
    }

    @Override
    public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution) {
        return addresses.resolve(name);
    }

    @Override
    public void onClose() {
        addresses.close();
    }

    /** {@return the addresses of the names in use} */
    HostAddresses addresses() {
        return addresses;
    }
}
