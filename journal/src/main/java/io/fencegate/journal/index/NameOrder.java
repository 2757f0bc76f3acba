package io.fencegate.journal.index;

import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.index.segment.LongArray;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import java.security.SecureRandom;
import org.agrona.DirectBuffer;
import org.agrona.collections.Hashing;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The handles of the resources that have a record or a mark, in byte order of their names: a treap outside the heap. It
 * is built on first use and then kept up to date, so a page of a list costs the same wherever it starts.
 */
public final class NameOrder implements AutoCloseable {
    private static final int NONE = RecordView.NO_HANDLE;
    private static final int STEP_HANDLES = 1024;

    /** Added to a child's handle, so that a node in the tree is never 0. */
    private static final int BIAS = 2;

    /** By handle: the left child in the upper half, and the right child in the lower. */
    private final LongArray nodes = new LongArray();

    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer other = new UnsafeBuffer(0, 0);
    private final FenceState resource = new FenceState();
    private final long seed = new SecureRandom().nextLong();
    private final FenceLedger ledger;
    private int root = NONE;

    NameOrder(final FenceLedger ledger) {
        this.ledger = ledger;
    }

    /**
     * Returns the handle with the lowest name after a given one, or {@link RecordView#NO_HANDLE}.
     *
     * @param from fills its buffer; may be empty
     * @param isInclusive whether that name itself may be the result
     */
    public int next(final DirectBuffer from, final boolean isInclusive) {
        for (int i = 0; i < STEP_HANDLES && nodes.size() < ledger.size(); i++) {
            nodes.growTo(nodes.size() + 1);
            update(nodes.size() - 1);
        }
        if (nodes.size() < ledger.size()) {
            throw IndexPendingException.INSTANCE;
        }
        int found = NONE;
        int node = root;
        while (node != NONE) {
            final boolean isAfter = compare(from, node) < (isInclusive ? 1 : 0);
            found = isAfter ? node : found;
            node = isAfter ? left(node) : right(node);
        }
        return found;
    }

    /** Adds or removes a handle whose resource may have got its first record or a mark, or been deleted. */
    void update(final int handle) {
        if (handle >= nodes.size()) {
            return;
        }
        if (ledger.offsetNext(handle) == 0 && !ledger.read(handle, resource).isMarkedEmpty()) {
            remove(handle);
        } else if (nodes.get(handle) == 0) {
            ledger.name(handle, name);
            link(handle, NONE, NONE);
            root = insert(root, handle);
        }
    }

    /** Removes a handle, which must still have its name if it is in the tree. */
    void remove(final int handle) {
        if (handle >= 0 && handle < nodes.size() && nodes.get(handle) != 0) {
            ledger.name(handle, name);
            root = delete(root, handle);
            nodes.set(handle, 0);
        }
    }

    private int insert(final int node, final int handle) {
        if (node == NONE) {
            return handle;
        }
        if (compare(name, node) < 0) {
            final int child = insert(left(node), handle);
            return outranks(child, node)
                    ? link(child, left(child), link(node, right(child), right(node)))
                    : link(node, child, right(node));
        }
        final int child = insert(right(node), handle);
        return outranks(child, node)
                ? link(child, link(node, left(node), left(child)), right(child))
                : link(node, left(node), child);
    }

    private int delete(final int node, final int handle) {
        if (node == handle) {
            return merge(left(node), right(node));
        }
        return compare(name, node) < 0
                ? link(node, delete(left(node), handle), right(node))
                : link(node, left(node), delete(right(node), handle));
    }

    private int merge(final int lower, final int higher) {
        if (lower == NONE || higher == NONE) {
            return lower == NONE ? higher : lower;
        }
        return outranks(lower, higher)
                ? link(lower, left(lower), merge(right(lower), higher))
                : link(higher, merge(lower, left(higher)), right(higher));
    }

    /** Priorities are random, so no choice of names unbalances the tree. */
    private boolean outranks(final int node, final int rival) {
        return Hashing.hash(seed + node) > Hashing.hash(seed + rival);
    }

    private int compare(final DirectBuffer bytes, final int node) {
        ledger.name(node, other);
        return compare(bytes, other);
    }

    /** Compares the unsigned bytes of two buffers, as {@link java.util.Comparator} does. */
    public static int compare(final DirectBuffer first, final DirectBuffer second) {
        final int length = Math.min(first.capacity(), second.capacity());
        for (int i = 0; i < length; i++) {
            if (first.getByte(i) != second.getByte(i)) {
                return Byte.compareUnsigned(first.getByte(i), second.getByte(i));
            }
        }
        return first.capacity() - second.capacity();
    }

    private int link(final int node, final int left, final int right) {
        nodes.set(node, (long) (left + BIAS) << Integer.SIZE | right + BIAS);
        return node;
    }

    private int left(final int node) {
        return (int) (nodes.get(node) >>> Integer.SIZE) - BIAS;
    }

    private int right(final int node) {
        return (int) nodes.get(node) - BIAS;
    }

    /** Frees the tree. The next use builds it again. */
    @Override
    public void close() {
        nodes.close();
        root = NONE;
    }
}
