package io.fencegate.transport.datagram;

import java.net.InetAddress;
import java.util.List;
import javax.crypto.SecretKey;

/** What the sealed sockets of a server have in common. No method blocks or allocates, and any thread may call them. */
public interface SealingPolicy {
    /** Returns the cluster's keys, the newest last. It returns the same list until they change. */
    List<SecretKey> keys();

    /** Returns false while peers may run 0.5.0, and so get plain datagrams unless they complete a handshake. */
    boolean isRequired();

    /** Returns whether an address is known to be that of another member, and not this server's. */
    boolean isOfOtherMember(InetAddress address);

    /** Counts a datagram that was dropped. */
    void onDropped();
}
