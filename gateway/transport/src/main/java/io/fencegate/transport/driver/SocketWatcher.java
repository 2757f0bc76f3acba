package io.fencegate.transport.driver;

import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectableChannel;

/** The selector of a thread that reads a media driver's receive sockets. */
public interface SocketWatcher {
    /** Adds a socket that its owner reads and closes. Any thread may call it. */
    void addSocket(SelectableChannel socket);

    /** Removes a socket that is about to be closed. Any thread may call it. */
    void removeSocket(SelectableChannel socket);

    /** Ends the thread's sleep. Any thread may call it. */
    void wake();

    /** Returns whether a socket had a datagram at the last select, and has not been found empty since. */
    boolean isReadable(DatagramChannel socket);

    /** Notes that a socket was found empty. */
    void onEmpty(DatagramChannel socket);
}
