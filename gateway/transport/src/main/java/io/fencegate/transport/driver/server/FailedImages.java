package io.fencegate.transport.driver.server;

import io.aeron.driver.DataPacketDispatcher;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/**
 * Lets a stream connect after the driver has failed to create its image, for example because shared memory was full.
 * Aeron would ignore that stream's setup messages from then on. Members keep their streams to each other for as long as they
 * run, so one would never hear the other again.
 *
 * <p>It calls the private {@code DataPacketDispatcher.removeByState}. Aeron's commit ecc4cf4e40 fixes that.
 *
 * <p>Runs on the driver's receiver thread.
 */
final class FailedImages {
    private static final Method REMOVE_BY_STATE;
    private static final Object BEING_CREATED;

    static {
        try {
            final Class<?> states = Class.forName(DataPacketDispatcher.class.getName() + "$SessionState");
            final Field state = states.getDeclaredField("INIT_IN_PROGRESS");
            state.setAccessible(true);
            BEING_CREATED = state.get(null);
            REMOVE_BY_STATE =
                    DataPacketDispatcher.class.getDeclaredMethod("removeByState", int.class, int.class, states);
            REMOVE_BY_STATE.setAccessible(true);
        } catch (final ReflectiveOperationException changed) {
            throw unsupported(changed);
        }
    }

    private FailedImages() {}

    /** Makes the stream's next setup message create an image, unless it has one. */
    static void forget(final DataPacketDispatcher dispatcher, final int sessionId, final int streamId) {
        try {
            REMOVE_BY_STATE.invoke(dispatcher, sessionId, streamId, BEING_CREATED);
        } catch (final ReflectiveOperationException changed) {
            throw unsupported(changed);
        }
    }

    private static IllegalStateException unsupported(final ReflectiveOperationException changed) {
        return new IllegalStateException("this version of aeron-driver is not supported: " + changed, changed);
    }
}
