package io.fencegate.cluster.driver;

import io.aeron.driver.DefaultNameResolver;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The only names that a node's media driver looks up: those of the members, and localhost. Clients say where they listen, before
 * anybody knows who they are: by an address, which costs nothing, else a name server that does not answer would hold up the node.
 *
 * <p>Any thread.
 */
public final class MemberNames extends DefaultNameResolver {
    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";

    /** What Java takes for an address without asking anybody. */
    private static final Pattern ADDRESS = Pattern.compile(BYTE + "(\\." + BYTE + "){3}|[0-9a-fA-F.]*:[0-9a-fA-F:.%]*");

    private final Set<String> hosts;

    /**
     * The names of a cluster.
     *
     * @param hosts of its members, names or addresses
     */
    public MemberNames(final Collection<String> hosts) {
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
