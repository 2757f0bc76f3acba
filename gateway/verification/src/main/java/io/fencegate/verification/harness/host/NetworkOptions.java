package io.fencegate.verification.harness.host;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import picocli.CommandLine.Option;

/** The options for the links between the hosts. */
public final class NetworkOptions {
    private static final int MTU_DEFAULT = 1_500;
    private static final int MTU_MIN = 1_280;
    private static final int MTU_MAX = 9_000;

    @Option(names = "--mtu", paramLabel = "BYTES", description = "MTU of every link, 1280 to 9000; default: 1500.")
    private int mtu = MTU_DEFAULT;

    @Option(names = "--ipv6", description = "Give the hosts and the clients only IPv6 addresses.")
    private boolean isIpv6;

    /**
     * Checks the options.
     *
     * @throws CommandException USAGE if the MTU is out of range, or if tunnels are combined with one of them
     */
    public void validate(final boolean hasTunnels) {
        if (mtu < MTU_MIN || mtu > MTU_MAX) {
            throw new CommandException(
                    ExitCode.USAGE, "the MTU must be " + MTU_MIN + " to " + MTU_MAX + ": --mtu " + mtu);
        }
        if (hasTunnels && (isIpv6 || mtu != MTU_DEFAULT)) {
            throw new CommandException(
                    ExitCode.USAGE, "--wireguard uses IPv4 and an MTU of its own; leave out --ipv6 and --mtu");
        }
    }

    int mtu() {
        return mtu;
    }

    boolean isIpv6() {
        return isIpv6;
    }
}
