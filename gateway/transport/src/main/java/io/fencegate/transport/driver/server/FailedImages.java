package io.fencegate.transport.driver.server;

import io.aeron.driver.DataPacketDispatcher;
import io.fencegate.transport.driver.DriverInternals;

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
    private FailedImages() {}

    /** Makes the stream's next setup message create an image, unless it has one. */
    static void forget(final DataPacketDispatcher dispatcher, final int sessionId, final int streamId) {
        DriverInternals.forgetPendingImage(dispatcher, sessionId, streamId);
    }
}
