package io.fencegate.client.session.leader;

/** The connections of a {@link LeaderSearch}, at most one per member. No method blocks. */
public interface MemberPort {
    /** Starts a connection, which sends Hello once it is connected. Returns false if it cannot be started. */
    boolean connect(int member);

    /** Sends Hello again on a connection whose last one was refused with {@code RECOVERING}. */
    void repeatHello(int member);

    /** Closes the member's connection. */
    void disconnect(int member);
}
