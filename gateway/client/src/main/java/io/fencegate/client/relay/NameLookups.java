package io.fencegate.client.relay;

import io.fencegate.client.link.DaemonThreads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;

/**
 * Resolves host names on other threads, because a lookup has no timeout and ignores interrupts. Searches share a running
 * lookup, so a name that hangs takes one thread. Thread-safe.
 */
final class NameLookups {
    static final NameLookups SYSTEM = new NameLookups(InetAddress::getAllByName);

    private static final Pattern LITERAL = Pattern.compile("\\d+(\\.\\d+){3}|\\[.*]");

    private final Map<String, Future<InetAddress[]>> running = new ConcurrentHashMap<>();
    private final Resolver resolver;

    /** The blocking name service. */
    @FunctionalInterface
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    NameLookups(final Resolver resolver) {
        this.resolver = resolver;
    }

    Future<InetAddress[]> start(final String host) {
        final FutureTask<InetAddress[]> lookup = new FutureTask<>(() -> resolver.resolve(host));
        if (LITERAL.matcher(host).matches()) {
            lookup.run();
            return lookup;
        }
        running.values().removeIf(Future::isDone);
        return running.computeIfAbsent(host, name -> {
            DaemonThreads.create("fencegate-proxy-lookup", lookup).start();
            return lookup;
        });
    }
}
