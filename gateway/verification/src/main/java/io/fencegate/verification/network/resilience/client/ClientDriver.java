package io.fencegate.verification.network.resilience.client;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.ext.DebugReceiveChannelEndpoint;
import io.aeron.driver.ext.DebugSendChannelEndpoint;
import io.aeron.driver.ext.LossGenerator;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.ErrorFlyweight;
import io.aeron.protocol.ResponseSetupFlyweight;
import io.fencegate.tuning.Profile;
import io.fencegate.verification.harness.host.Network;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver in a process of its own, which drops all its packets on command. Its clients stay connected to it, as
 * when a switch fails. Unlike {@link Network}, this needs no privileges.
 */
public final class ClientDriver {
    /** The command to drop all packets in both directions. */
    public static final String DISCONNECT = "disconnect";

    /** The command to pass packets again. */
    public static final String RECONNECT = "reconnect";

    private static final LossGenerator LOSS = (address, buffer, length) -> ClientDriver.isDisconnected;

    private static volatile boolean isDisconnected;

    private ClientDriver() {}

    /**
     * Runs until standard input ends. It reads one command from each line, and echoes it once it has taken effect.
     *
     * @param args the driver's directory, and the client liveness timeout in milliseconds
     * @throws IOException if standard input cannot be read
     */
    public static void main(final String[] args) throws IOException {
        // Buffers as small as those of the other drivers.
        Profile.named("laptop").values().forEach((name, value) -> {
            if (name.startsWith("aeron.")) {
                System.setProperty(name, value);
            }
        });
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(args[0])
                .clientLivenessTimeoutNs(TimeUnit.MILLISECONDS.toNanos(Long.parseLong(args[1])))
                .threadingMode(ThreadingMode.SHARED)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .warnIfDirectoryExists(false)
                .sendChannelEndpointSupplier(SendEndpoint::new)
                .receiveChannelEndpointSupplier((channel, dispatcher, status, driver) ->
                        new DebugReceiveChannelEndpoint(channel, dispatcher, status, driver, LOSS, LOSS));
        try (MediaDriver driver = MediaDriver.launch(context);
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            System.out.println("READY " + driver.aeronDirectoryName());
            for (String command = in.readLine(); command != null; command = in.readLine()) {
                isDisconnected = command.equals(DISCONNECT);
                System.out.println(command);
            }
        }
    }

    /** Also drops the frames that Aeron's loss generators do not see. */
    private static final class SendEndpoint extends DebugSendChannelEndpoint {
        SendEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
            super(channel, status, context, LOSS, LOSS);
        }

        @Override
        public int send(final ByteBuffer buffer, final InetSocketAddress receiver) {
            return isDisconnected ? buffer.remaining() : super.send(buffer, receiver);
        }

        @Override
        public void onError(
                final ErrorFlyweight message,
                final UnsafeBuffer buffer,
                final int length,
                final InetSocketAddress source,
                final DriverConductorProxy conductor) {
            if (!isDisconnected) {
                super.onError(message, buffer, length, source, conductor);
            }
        }

        @Override
        public void onResponseSetup(
                final ResponseSetupFlyweight message,
                final UnsafeBuffer buffer,
                final int length,
                final InetSocketAddress source,
                final DriverConductorProxy conductor) {
            if (!isDisconnected) {
                super.onResponseSetup(message, buffer, length, source, conductor);
            }
        }
    }
}
