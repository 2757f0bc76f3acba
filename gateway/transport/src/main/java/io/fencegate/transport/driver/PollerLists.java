package io.fencegate.transport.driver;

import io.aeron.driver.Receiver;
import io.aeron.driver.Sender;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CompositeAgent;

/**
 * Stops a media driver from allocating two iterators in each duty cycle, and two more each second. The optimizing
 * compiler removes only the former, and only once it has compiled the duty cycle.
 *
 * <p>It replaces the final lists of sockets in {@code DataTransportPoller} and {@code ControlTransportPoller}, and relies
 * on their loops neither nesting nor changing the list. No upstream issue is known.
 */
public final class PollerLists {
    private PollerLists() {}

    /** Takes the agent of a driver whose sender and receiver share a thread, before that thread starts. */
    public static void install(final Agent driver) {
        if (!(driver instanceof CompositeAgent)) {
            return;
        }
        DriverInternals.check();
        for (final Agent part : DriverInternals.parts(driver)) {
            if (part instanceof Receiver receiver) {
                DriverInternals.replaceSockets(receiver, OneIteratorList::new);
            } else if (part instanceof Sender sender) {
                DriverInternals.replaceSockets(sender, OneIteratorList::new);
            }
        }
    }

    /** A list that resets and returns the same iterator each time. */
    @SuppressWarnings("serial")
    private static final class OneIteratorList extends ArrayList<Object> implements Iterator<Object> {
        private int index;

        OneIteratorList(final ArrayList<?> elements) {
            super(elements);
        }

        @Override
        public Iterator<Object> iterator() {
            index = 0;
            return this;
        }

        @Override
        public boolean hasNext() {
            return index < size();
        }

        @Override
        public Object next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return get(index++);
        }
    }
}
