package io.fencegate.verification.harness.deployment;

import io.fencegate.verification.harness.server.SupervisedServer;
import java.util.List;
import java.util.stream.Stream;

/** A {@code fencegate proxy} on loopback, which reaches its servers over UDP. Not thread-safe. */
public final class ProxyProcess {
    private static final int PORT_FIRST = 13700;

    private final SupervisedServer process;

    /** Creates a stopped proxy, with a number from 0 and the value of {@code client.gateway.channel}. */
    public ProxyProcess(final Product product, final int index, final String channels) {
        final String name = "proxy" + index;
        final List<String> options = Stream.of(
                        "proxy.listen=127.0.0.1:" + portOf(index),
                        "client.sequencer.endpoints=0=" + Product.SEQUENCER,
                        "client.gateway.channel=" + channels,
                        "client.timeout=5s",
                        product.sealKey())
                .flatMap(setting -> Stream.of("--set", setting))
                .toList();
        process = product.server(name, List.of("proxy", "--dir", product.root().resolve(name)), options, List.of());
    }

    /** Returns the TCP port of the proxy with a number. */
    public static int portOf(final int index) {
        return PORT_FIRST + index;
    }

    /** Returns its process. */
    public SupervisedServer process() {
        return process;
    }

    /** Starts it, without waiting. */
    public void start() {
        process.start();
    }

    /** Stops it with SIGTERM, after which it must exit with 0, or with SIGKILL. */
    public void stop(final boolean isClean) {
        process.stop(isClean);
    }
}
