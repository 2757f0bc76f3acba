package io.fencegate.proxy.command;

import io.fencegate.client.relay.Topology;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.proxy.backend.Caller;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** What a connection's earlier commands have set. */
public final class Session {
    /** No valid ticket is longer, so an idle connection keeps little. */
    private static final int CACHED_TICKET_LENGTH_MAX = 512;

    final long id;
    final InetSocketAddress peer;
    boolean isResp3;
    boolean needsLogin;
    boolean hasLoggedIn;
    boolean isInTransaction;
    int loginFailures;

    /** What the last multiplexed {@code FG.HOSTS} was sent, or null if there is none. */
    Topology topology;

    /** That call's number. */
    long hostsCallNumber;

    private final Caller caller;
    private byte[] clientName;
    private byte[] ticketBytes;
    private String ticket;

    Session(final long id, final InetSocketAddress peer, final Caller caller, final boolean needsLogin) {
        this.id = id;
        this.peer = peer;
        this.caller = caller;
        this.needsLogin = needsLogin;
    }

    public Caller caller() {
        return caller;
    }

    public boolean isResp3() {
        return isResp3;
    }

    /** Returns whether a login is required and has not succeeded yet. */
    public boolean needsLogin() {
        return needsLogin;
    }

    /** Returns whether it runs under a login of its own, and not the proxy's. */
    public boolean hasLoggedIn() {
        return hasLoggedIn;
    }

    /** Returns the connection's name, or null. */
    byte[] clientName() {
        return clientName;
    }

    /** Sets the connection's name, or null, from which its acquires and writes get their label. */
    void clientName(final byte[] name) {
        clientName = name;
        caller.label(name == null ? null : labelOf(new String(name, StandardCharsets.UTF_8)));
    }

    /** Replaces control characters, and truncates the name to the longest label. */
    private static String labelOf(final String name) {
        final StringBuilder label = new StringBuilder();
        name.codePoints()
                .mapToObj(Character::toString)
                .map(character -> HolderIdentity.isLabel(character) ? character : "?")
                .takeWhile(character -> HolderIdentity.isLabel(label + character))
                .forEachOrdered(label::append);
        return label.toString();
    }

    /** Decodes a ticket. A repeated one gives the same string, which the backend need not hash or compare again. */
    String ticket(final byte[] bytes) {
        if (Arrays.equals(bytes, ticketBytes)) {
            return ticket;
        }
        final String text = new String(bytes, StandardCharsets.ISO_8859_1);
        if (bytes.length <= CACHED_TICKET_LENGTH_MAX) {
            ticketBytes = bytes;
            ticket = text;
        }
        return text;
    }
}
