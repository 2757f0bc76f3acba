package io.fencegate.client.gateway;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.ServerList;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.session.LinkDelay;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.transport.trunk.TrunkProtocol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A gateway's address, and the credentials for it. A session uses Aeron's response channels: the client subscribes to
 * the responses first, and its publication of requests names that subscription.
 *
 * <pre>
 *           requests, stream 2001, response-correlation-id=I
 *   client -----------------------------------------------------&gt; gateway
 *          &lt;-----------------------------------------------------
 *           responses, stream 2002, control-mode=response
 * </pre>
 *
 * <p>A replay has a connection of its own, on streams 2003 and 2004. The client logs in on each connection if the
 * gateway requires that. The address of a replicated gateway lists its {@link #members()}, to which the client
 * connects.
 *
 * <p>Immutable and thread-safe.
 */
public final class GatewayPlace {
    private static final String TERM_LENGTH = "1m";
    private static final Pattern LOOPBACK = Pattern.compile("(localhost|127(\\.\\d+){3}|\\[::1]):\\d+");

    /** The driver makes system calls for each datagram, and only the path to another host limits their length. */
    private static final String LOOPBACK_MTU_LENGTH = "8192";

    private final String channel;
    private final String responseChannel;
    private final Login login;
    private final boolean isIpc;
    private final boolean isMember;
    private final List<GatewayPlace> members;

    /** Null unless the gateway is reached through a proxy. */
    private final Relayed relayed;

    /** Null unless the gateway is reached over UDP by a client that measures its link. */
    private final LinkDelay delay;

    /** Null unless a client follows this gateway when its hosts change. */
    private final Followed followed;

    /** The list that an address is part of, and the configured address, which holds while the list has none. */
    private record Followed(AeronLink link, int partition, GatewayPlace configured, ServerList list) {}

    /** A gateway as a proxy's client addresses it. */
    record Relayed(RelayLink link, int partition, int member) {}

    private GatewayPlace(final String channel, final String responseChannel, final Login login) {
        this(channel, responseChannel, login, false, List.of(), null);
    }

    private GatewayPlace(
            final String channel,
            final String responseChannel,
            final Login login,
            final boolean isMember,
            final List<GatewayPlace> members,
            final Relayed relayed) {
        this.isMember = isMember;
        this.members = members;
        this.channel = channel;
        this.responseChannel = responseChannel;
        this.login = login;
        this.relayed = relayed;
        isIpc = responseChannel.startsWith(CommonContext.IPC_CHANNEL);
        delay = null;
        followed = null;
    }

    private GatewayPlace(final GatewayPlace address, final LinkDelay delay, final Followed followed) {
        this.delay = address.isIpc ? null : delay;
        this.followed = followed;
        members =
                address.members.stream().map(member -> member.measuredBy(delay)).toList();
        isMember = address.isMember;
        channel = address.channel;
        responseChannel = address.responseChannel;
        login = address.login;
        relayed = address.relayed;
        isIpc = address.isIpc;
    }

    /** Returns this direct address for one client, whose sessions measure the link's delay and allow for it. */
    public GatewayPlace measuredBy(final LinkDelay shared) {
        return isIpc ? this : new GatewayPlace(this, shared, null);
    }

    /** Returns this direct address of a partition's gateway for one client: measured, and tied to its link's hosts. */
    public GatewayPlace following(final AeronLink link, final int partition) {
        return new GatewayPlace(this, link.delay(), new Followed(link, partition, this, ServerList.CONFIGURED))
                .current();
    }

    /** Returns where the gateway is now. While that is this address, it does not allocate. */
    public GatewayPlace current() {
        if (relayed != null) {
            final int count = relayed.link().memberCounts().get(relayed.partition());
            return count == Math.max(1, members.size()) ? this : through(relayed.link(), relayed.partition(), login);
        }
        if (followed == null || followed.link().hosts().current() == followed.list()) {
            return this;
        }
        final ServerList list = followed.link().hosts().current();
        final GatewayPlace configured = followed.configured();
        return new GatewayPlace(
                list.gateway() == null
                        ? configured
                        : of(partitions(list.gateway()).get(followed.partition()), login),
                followed.link().delay(),
                new Followed(followed.link(), followed.partition(), configured, list));
    }

    /**
     * Returns whether a session with the address of which this is the {@link #current()} one is worth keeping. If its
     * member was replaced, its silence starts a search.
     */
    public boolean keepsSessionsOf(final GatewayPlace earlier) {
        return relayed == null
                && followed.list().resizes() == earlier.followed.list().resizes()
                && members.isEmpty() == earlier.members.isEmpty()
                && (!members.isEmpty() || channel.equals(earlier.channel));
    }

    /** Notes that the gateway is needed and does not respond, so it may have moved. */
    public void onMissed() {
        if (followed != null) {
            followed.link().hosts().onMissed();
        }
    }

    /** Returns the address of a partition's gateway through a link that has connected. */
    public static GatewayPlace through(final RelayLink link, final int partition, final Login login) {
        final int count = link.memberCounts().get(partition);
        final List<GatewayPlace> members = IntStream.range(0, count > 1 ? count : 0)
                .mapToObj(member ->
                        new GatewayPlace("", "", login, true, List.of(), new Relayed(link, partition, member)))
                .toList();
        return new GatewayPlace("", "", login, false, members, new Relayed(link, partition, 0));
    }

    /** Returns the address of a gateway, without credentials. See {@link #of(String, Login)}. */
    public static GatewayPlace of(final String channel) {
        return of(channel, Login.NONE);
    }

    /**
     * Returns the address of a gateway.
     *
     * @param channel {@code aeron:ipc}, or {@code aeron:udp?endpoint=host:port|control=host:port}, or the UDP channels
     *     of a replicated gateway's members, separated by commas
     * @param login the client's credentials
     * @throws IllegalArgumentException if the channel has none of these forms
     */
    public static GatewayPlace of(final String channel, final Login login) {
        // A comma may also be part of a parameter, as in tags=1,2.
        final String[] channels = channel.split("\\s*,\\s*(?=aeron:|,|$)", -1);
        if (channels.length == 1) {
            return ofOne(channel, login);
        }
        final List<GatewayPlace> members = new ArrayList<>();
        for (final String one : channels) {
            if (!one.startsWith(CommonContext.UDP_CHANNEL)) {
                throw new IllegalArgumentException("each gateway member's channel must be "
                        + "aeron:udp?endpoint=host:port|control=host:port: channel=" + channel);
            }
            final GatewayPlace address = ofOne(one, login);
            if (members.stream().anyMatch(other -> other.endpoint().equals(address.endpoint()))) {
                throw new IllegalArgumentException("gateway member " + address.endpoint() + " is given twice");
            }
            members.add(new GatewayPlace(address.channel, address.responseChannel, login, true, List.of(), null));
        }
        return new GatewayPlace(
                members.get(0).channel, members.get(0).responseChannel, login, false, List.copyOf(members), null);
    }

    /**
     * Splits the channel of a partitioned system.
     *
     * @param channel the channels of all partitions in order, separated by semicolons
     * @return one channel for each partition, which {@link #of} accepts
     * @throws IllegalArgumentException if one is malformed or given twice, or there are too many
     */
    public static List<String> partitions(final String channel) {
        final List<String> channels = List.of(channel.split("\\s*;\\s*", -1));
        if (channels.size() > Partition.COUNT_MAX) {
            throw new IllegalArgumentException(
                    "too many partitions: count=" + channels.size() + " max=" + Partition.COUNT_MAX);
        }
        final Set<String> endpoints = new HashSet<>();
        for (final String one : channels) {
            if (one.isEmpty() && channels.size() > 1) {
                throw new IllegalArgumentException("a partition has no gateway: channel=" + channel);
            }
            final GatewayPlace address = of(one);
            for (final GatewayPlace gateway : address.members.isEmpty() ? List.of(address) : address.members) {
                final String endpoint = gateway.isIpc ? CommonContext.IPC_CHANNEL : gateway.endpoint();
                if (!endpoints.add(endpoint)) {
                    throw new IllegalArgumentException("gateway " + endpoint + " is given for two partitions");
                }
            }
        }
        return channels;
    }

    private static GatewayPlace ofOne(final String channel, final Login login) {
        final ChannelUri requests = ChannelUri.parse(channel);
        if (requests.isIpc()) {
            return new GatewayPlace(channel, "aeron:ipc?control-mode=response", login);
        }
        final String control = requests.remove(CommonContext.MDC_CONTROL_PARAM_NAME);
        if (!requests.isUdp() || control == null || requests.get(CommonContext.ENDPOINT_PARAM_NAME) == null) {
            throw new IllegalArgumentException("the gateway channel must be aeron:ipc or "
                    + "aeron:udp?endpoint=host:port|control=host:port: channel=" + channel);
        }
        return new GatewayPlace(requests.toString(), "aeron:udp?control-mode=response|control=" + control, login);
    }

    /** Returns this single address, marked so that the gateway takes a connection to it for a proxy's trunk. */
    GatewayPlace asTrunk() {
        final ChannelUri uri = ChannelUri.parse(channel);
        final String termId = Integer.toString(TrunkProtocol.INITIAL_TERM_ID);
        uri.put(CommonContext.INITIAL_TERM_ID_PARAM_NAME, termId);
        uri.put(CommonContext.TERM_ID_PARAM_NAME, termId);
        uri.put(CommonContext.TERM_OFFSET_PARAM_NAME, "0");
        return new GatewayPlace(uri.toString(), responseChannel, Login.NONE);
    }

    /** Returns the members of a replicated gateway, or nothing if there is one channel. */
    public List<GatewayPlace> members() {
        return members;
    }

    /** Returns the UDP request address as {@code host:port}, or null for IPC. Through a proxy, it is a description. */
    public String endpoint() {
        if (relayed != null) {
            return isMember
                    ? "member " + relayed.member()
                    : relayed.link().addresses().toString();
        }
        return ChannelUri.parse(channel).get(CommonContext.ENDPOINT_PARAM_NAME);
    }

    /** Returns whether a verdict, which may be null, refuses a login that is worth repeating during a rotation. */
    public boolean toleratesRefusal(final Verdict verdict) {
        return (verdict == Verdict.WRONG_CREDENTIALS || verdict == Verdict.LOGIN_REQUIRED)
                && login.secrets().toleratesRefusal(LoginPlace.GATEWAY, System.nanoTime());
    }

    /** Returns whether the proxy refuses the login, for longer than a rotation may take. No gateway is then reached. */
    public boolean isRefusedByProxy() {
        return relayed != null
                && relayed.link().refusal() == LoginRefusal.WRONG_CREDENTIALS
                && !login.secrets().toleratesRefusal(LoginPlace.SEQUENCER, System.nanoTime());
    }

    Relayed relayed() {
        return relayed;
    }

    LinkDelay delay() {
        return delay;
    }

    boolean isMember() {
        return isMember;
    }

    boolean isIpc() {
        return isIpc;
    }

    String responseChannel() {
        return responseChannel;
    }

    Login login() {
        return login;
    }

    /** Whether the user has chosen an MTU, or a length that must not be below it. */
    private static boolean isSized(final ChannelUri uri) {
        return System.getProperty(Configuration.MTU_LENGTH_PROP_NAME) != null
                || uri.containsKey(CommonContext.MTU_LENGTH_PARAM_NAME)
                || uri.containsKey(CommonContext.PUBLICATION_WINDOW_LENGTH_PARAM_NAME)
                || uri.containsKey(CommonContext.SOCKET_SNDBUF_PARAM_NAME);
    }

    String requestChannel(final long responsesRegistrationId) {
        final ChannelUri uri = ChannelUri.parse(channel);
        if (uri.get(CommonContext.TERM_LENGTH_PARAM_NAME) == null) {
            uri.put(CommonContext.TERM_LENGTH_PARAM_NAME, TERM_LENGTH);
        }
        if (!isIpc && !isSized(uri) && LOOPBACK.matcher(endpoint()).matches()) {
            uri.put(CommonContext.MTU_LENGTH_PARAM_NAME, LOOPBACK_MTU_LENGTH);
        }
        uri.put(CommonContext.RESPONSE_CORRELATION_ID_PARAM_NAME, Long.toString(responsesRegistrationId));
        return uri.toString();
    }

    /** Returns {@link RelayLink#loadDelayNs()}, or 0 without a proxy. */
    public long loadDelayNs() {
        return relayed == null ? 0 : relayed.link().loadDelayNs();
    }

    /** Returns how long the network may delay a response. */
    public long linkDelayNs() {
        if (delay != null) {
            return delay.delayNs();
        }
        return relayed == null ? 0 : relayed.link().linkDelayNs();
    }

    /** Returns how much longer a session may take to start, because of the distance or a proxy's load. */
    public long startDelayNs() {
        if (delay != null) {
            return delay.exchangeDelayNs();
        }
        return relayed == null ? 0 : Math.max(loadDelayNs(), relayed.link().exchangeDelayNs());
    }

    /** Limits the sleep after this duty cycle, if the client sleeps on a proxy's socket. */
    public void pollWithin(final long durationNs) {
        if (relayed != null) {
            relayed.link().plan().wakeWithin(durationNs);
        }
    }
}
