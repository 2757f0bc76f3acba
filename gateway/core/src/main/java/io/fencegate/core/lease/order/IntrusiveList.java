package io.fencegate.core.lease.order;

/**
 * An intrusive doubly linked list. Every operation takes constant time, and none allocates.
 *
 * <p>Not thread-safe.
 *
 * @param <E> the element type; an element is in at most one list at a time
 */
public final class IntrusiveList<E extends IntrusiveList.Link<E>> {
    private E first;
    private E last;
    private int size;

    /** Adds an element at the tail. It must not be in any list. */
    public void append(final E element) {
        element.previous = last;
        element.next = null;
        if (last == null) {
            first = element;
        } else {
            last.next = element;
        }
        last = element;
        size++;
    }

    /** Adds an element at the head. It must not be in any list. */
    public void push(final E element) {
        element.previous = null;
        element.next = first;
        if (first == null) {
            last = element;
        } else {
            first.previous = element;
        }
        first = element;
        size++;
    }

    /** Removes and returns the first element, or returns null if the list is empty. */
    public E poll() {
        final E element = first;
        if (element != null) {
            remove(element);
        }
        return element;
    }

    /** Moves all elements of another list to the tail of this one. */
    public void appendAll(final IntrusiveList<E> others) {
        if (others.first == null) {
            return;
        }
        if (last == null) {
            first = others.first;
        } else {
            others.first.previous = last;
            last.next = others.first;
        }
        last = others.last;
        size += others.size;
        others.first = null;
        others.last = null;
        others.size = 0;
    }

    /** Removes an element, which must be in this list. */
    public void remove(final E element) {
        if (element.previous == null) {
            first = element.next;
        } else {
            element.previous.next = element.next;
        }
        if (element.next == null) {
            last = element.previous;
        } else {
            element.next.previous = element.previous;
        }
        element.previous = null;
        element.next = null;
        size--;
    }

    /** Returns the first element, or null if the list is empty. */
    public E first() {
        return first;
    }

    /** Returns the last element, or null if the list is empty. */
    public E last() {
        return last;
    }

    public int size() {
        return size;
    }

    /** The base class of elements, which holds their links. */
    public abstract static class Link<E> {
        E previous;
        E next;

        /** Returns the next element, or null if this is the last. */
        public final E next() {
            return next;
        }
    }
}
