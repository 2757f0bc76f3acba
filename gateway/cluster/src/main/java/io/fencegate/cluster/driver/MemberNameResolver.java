package io.fencegate.cluster.driver;

import io.aeron.driver.DefaultNameResolver;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Lets a node's media driver resolve only the members' names, localhost and literal addresses. Clients name their
 * response endpoint before they are authenticated, and must use an address for it. Otherwise an unresponsive name
 * server could stall the node.
 *
 * <p>Thread-safe.
 */
public final class MemberNameResolver extends DefaultNameResolver {
    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";

    /** Matches the literal addresses that Java parses without a DNS lookup. */
    private static final Pattern ADDRESS = Pattern.compile(BYTE + "(\\." + BYTE + "){3}|[0-9a-fA-F.]*:[0-9a-fA-F:.%]*");

    private final Set<String> hosts;

    /** Creates a resolver for the members' host names or addresses. */
    public MemberNameResolver(final Collection<String> hosts) {
        this.hosts = Set.copyOf(hosts);
    }

    @Override
    public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution) {
        final boolean isKnown = "localhost".equals(name)
                || hosts.contains(name)
                || ADDRESS.matcher(name).matches();
        return isKnown ? super.resolve(name, uriParamName, isReResolution) : null;
    }
}
