package io.fencegate.transport.driver;

import io.aeron.Image;
import io.aeron.LogBuffers;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.Receiver;
import io.aeron.driver.Sender;
import io.aeron.driver.buffer.LogFactory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.Agent;

/**
 * All access to the private members of Aeron's client and media driver. Those of Aeron Cluster are in the cluster module,
 * which the client library does not include. Each caller explains its workaround, and names the upstream fix.
 *
 * <p>Call {@link #check()} before a driver starts. The other methods run on the thread that owns their argument.
 */
public final class DriverInternals {
    private static final PrivateMembers MEMBERS = new PrivateMembers();

    private static final VarHandle LOG_BUFFERS = MEMBERS.field("io.aeron.Image", "logBuffers", LogBuffers.class);
    private static final Method SET_LOG_FACTORY =
            MEMBERS.method("io.aeron.driver.MediaDriver$Context", "logFactory", Object.class, LogFactory.class);
    private static final VarHandle AGENTS =
            MEMBERS.field("org.agrona.concurrent.CompositeAgent", "agents", Agent[].class);
    private static final MethodHandle DO_SEND =
            MEMBERS.methodHandle("io.aeron.driver.Sender", "doSend", int.class, long.class);
    private static final VarHandle SETUP_TIME =
            MEMBERS.field("io.aeron.driver.NetworkPublicationSenderFields", "timeOfLastSetupNs", long.class);
    private static final VarHandle IMAGE_BEING_CREATED =
            MEMBERS.field("io.aeron.driver.DataPacketDispatcher$SessionState", "INIT_IN_PROGRESS", Enum.class);
    private static final Method REMOVE_BY_STATE = MEMBERS.method(
            "io.aeron.driver.DataPacketDispatcher", "removeByState", void.class, int.class, int.class, Enum.class);

    /** It is final. A channel's {@code mtu} is no alternative, because it also sets the length of the frames. */
    private static final Field MTU_LENGTH =
            MEMBERS.reflectedField("io.aeron.driver.NetworkPublication", "mtuLength", int.class);

    private static final VarHandle DATA_POLLER =
            MEMBERS.field("io.aeron.driver.Receiver", "dataTransportPoller", Object.class);
    private static final VarHandle CONTROL_POLLER =
            MEMBERS.field("io.aeron.driver.Sender", "controlTransportPoller", Object.class);
    private static final Field DATA_SOCKETS = MEMBERS.reflectedField(
            "io.aeron.driver.media.DataTransportPoller", "channelAndTransports", ArrayList.class);
    private static final Field CONTROL_SOCKETS =
            MEMBERS.reflectedField("io.aeron.driver.media.ControlTransportPoller", "transports", ArrayList.class);

    private DriverInternals() {}

    /** Throws an {@link IllegalStateException} if the Aeron on the class path lacks one of the members. */
    public static void check() {
        MEMBERS.check();
    }

    static LogBuffers logBuffers(final Image image) {
        return (LogBuffers) LOG_BUFFERS.get(image);
    }

    static void setLogFactory(final MediaDriver.Context context, final LogFactory logs) {
        PrivateMembers.invoke(SET_LOG_FACTORY, context, logs);
    }

    /** Returns the parts of a driver's agent that shares one thread among several. */
    static Agent[] parts(final Agent driver) {
        return (Agent[]) AGENTS.get(driver);
    }

    /** Sends what has been published, and returns the number of bytes. */
    static int send(final Sender sender, final long nowNs) throws Throwable {
        return (int) DO_SEND.invokeExact(sender, nowNs);
    }

    static void replaceSockets(final Receiver receiver, final UnaryOperator<ArrayList<?>> replacement) {
        replace(DATA_SOCKETS, DATA_POLLER.get(receiver), replacement);
    }

    static void replaceSockets(final Sender sender, final UnaryOperator<ArrayList<?>> replacement) {
        replace(CONTROL_SOCKETS, CONTROL_POLLER.get(sender), replacement);
    }

    private static void replace(final Field list, final Object poller, final UnaryOperator<ArrayList<?>> replacement) {
        try {
            list.set(poller, replacement.apply((ArrayList<?>) list.get(poller)));
        } catch (final IllegalAccessException refused) {
            // The JVM does not allow writes to final fields. Aeron's own list works too, but allocates.
        }
    }

    /** Moves the time of a publication's last setup message into the past. */
    public static void backdateSetup(final NetworkPublication publication, final long durationNs) {
        SETUP_TIME.set(publication, (long) SETUP_TIME.get(publication) - durationNs);
    }

    /** Removes a stream's entry if that says that its image is being created. */
    public static void forgetPendingImage(
            final DataPacketDispatcher dispatcher, final int sessionId, final int streamId) {
        PrivateMembers.invoke(REMOVE_BY_STATE, dispatcher, sessionId, streamId, IMAGE_BEING_CREATED.get());
    }

    static int mtuLength(final NetworkPublication publication) {
        try {
            return MTU_LENGTH.getInt(publication);
        } catch (final IllegalAccessException impossible) {
            throw new IllegalStateException("cannot read a field that was made accessible", impossible);
        }
    }

    /** Returns false if the JVM refuses to write a final field. */
    static boolean trySetMtuLength(final NetworkPublication publication, final int length) {
        try {
            MTU_LENGTH.setInt(publication, length);
            return true;
        } catch (final IllegalAccessException refused) {
            return false;
        }
    }
}
