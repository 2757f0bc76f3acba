package io.fencegate.transport.driver;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.channels.DatagramChannel;
import org.agrona.SystemUtil;

/**
 * Linux's UDP segmentation and receive offload, with which one system call moves many datagrams. The datagrams on the
 * network stay the same. Java has no API for the two socket options, so they need a JVM that opens {@code sun.nio.ch}.
 *
 * <p>Thread-safe; does not allocate.
 */
public final class UdpOffload {
    private static final int SOL_UDP = 17;
    private static final int UDP_SEGMENT = 103;
    private static final int UDP_GRO = 104;

    /** Takes a socket, an option and its value. Null if that is not possible here. */
    private static final MethodHandle SET_OPTION = SystemUtil.isLinux() ? findSetOption() : null;

    private UdpOffload() {}

    /** Lets a read return several datagrams of one sender, joined. Returns false if that is not supported. */
    public static boolean tryJoinReceived(final DatagramChannel socket) {
        return trySet(socket, UDP_GRO, 1);
    }

    /** Makes the kernel split each send into datagrams of this length, or not if it is 0. Returns whether it will. */
    static boolean trySegment(final DatagramChannel socket, final int length) {
        return trySet(socket, UDP_SEGMENT, length);
    }

    private static boolean trySet(final DatagramChannel socket, final int option, final int value) {
        if (SET_OPTION == null || !socket.isOpen()) {
            return false;
        }
        try {
            SET_OPTION.invokeExact(socket, option, value);
            return true;
        } catch (final IOException unsupported) {
            return false;
        } catch (final Throwable unexpected) {
            throw new IllegalStateException("cannot set a UDP socket option: option=" + option, unexpected);
        }
    }

    private static MethodHandle findSetOption() {
        try {
            final Class<?> net = Class.forName("sun.nio.ch.Net");
            final MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(net, MethodHandles.lookup());
            final MethodHandle descriptor = lookup.findVirtual(
                            Class.forName("sun.nio.ch.SelChImpl"), "getFD", MethodType.methodType(FileDescriptor.class))
                    .asType(MethodType.methodType(FileDescriptor.class, DatagramChannel.class));
            // Its parameters are fd, mayNeedConversion, level, option, value and isIPv6.
            final MethodHandle set = lookup.findStatic(
                    net,
                    "setIntOption0",
                    MethodType.methodType(
                            void.class,
                            FileDescriptor.class,
                            boolean.class,
                            int.class,
                            int.class,
                            int.class,
                            boolean.class));
            final MethodHandle anyFamily =
                    MethodHandles.insertArguments(set, set.type().parameterCount() - 1, false);
            return MethodHandles.filterArguments(
                    MethodHandles.insertArguments(anyFamily, 1, false, SOL_UDP), 0, descriptor);
        } catch (final ReflectiveOperationException notOpen) {
            return null;
        }
    }
}
