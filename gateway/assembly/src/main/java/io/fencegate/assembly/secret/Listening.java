package io.fencegate.assembly.secret;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps a server that requires no logins from listening beyond loopback by accident. Stateless. */
public final class Listening {
    private Listening() {}

    /** Throws a {@link ConfigurationException} unless a sequencer node may bind its ports on a host. */
    public static void checkSequencer(final Configuration configuration, final String host) {
        check(configuration, "sequencer", Settings.SEQUENCER_CREDENTIALS_FILE, host);
    }

    /** Throws a {@link ConfigurationException} unless a gateway may bind its ports on a host. */
    public static void checkGateway(final Configuration configuration, final String host) {
        check(configuration, "gateway", Settings.GATEWAY_CREDENTIALS_FILE, host);
    }

    /** Returns whether a name or an address is known to be one that no other host can reach. */
    public static boolean isLoopback(final String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (final UnknownHostException unknown) {
            return false;
        }
    }

    /** Returns whether a name or an address is known to be one of this host's. */
    static boolean isThisHost(final String host) {
        try {
            final InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (final IOException unknown) {
            return false;
        }
    }

    private static void check(
            final Configuration configuration,
            final String role,
            final Setting<Optional<Path>> credentials,
            final String host) {
        if (configuration.get(credentials).isEmpty()
                && !configuration.get(Settings.SERVER_INSECURE)
                && !isLoopback(host)) {
            throw new ConfigurationException("the " + role + "'s address is not a loopback address, so it needs logins:"
                    + " host=" + host + "; set " + credentials.name()
                    + ", or accept the risk with server.insecure=true");
        }
    }
}
