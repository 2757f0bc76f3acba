package io.fencegate.transport.driver;

import io.aeron.Image;
import java.util.HashSet;
import java.util.Set;
import org.agrona.concurrent.NanoClock;

/**
 * Keeps the images that other threads read mapped until they are given back. Aeron unmaps a closed image after a fixed
 * delay, which a paused or starved reader outlasts.
 *
 * <p>It reads the private field {@code Image.logBuffers}, and replaces the deadline that
 * {@code ClientConductor.releaseLogBuffers} sets.
 * <a href="https://github.com/aeron-io/aeron/issues/1675">Aeron issue 1675</a> describes the crash.
 *
 * <p>The thread that runs Aeron's conductor.
 */
public final class ImagesInUse {
    private static final long FOREVER_NS = Long.MAX_VALUE / 2;

    private final Set<Image> images = new HashSet<>();
    private final NanoClock conductorClock;

    /** Takes the clock of the Aeron client that owns the images. */
    public ImagesInUse(final NanoClock conductorClock) {
        DriverInternals.check();
        this.conductorClock = conductorClock;
    }

    /** Call it before another thread gets the image. */
    public void add(final Image image) {
        images.add(image);
    }

    /** Aeron has closed an image, and has just set the time at which it unmaps it. */
    public void onUnavailable(final Image image) {
        if (images.contains(image)) {
            unmapAfter(image, FOREVER_NS);
        }
    }

    /** No other thread reads the image any more. */
    public void remove(final Image image) {
        if (images.remove(image) && image.isClosed()) {
            unmapAfter(image, 0);
        }
    }

    private void unmapAfter(final Image image, final long delayNs) {
        DriverInternals.logBuffers(image).lingerDeadlineNs(conductorClock.nanoTime() + delayNs);
    }
}
