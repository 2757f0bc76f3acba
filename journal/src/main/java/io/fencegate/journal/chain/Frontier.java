package io.fencegate.journal.chain;

import java.util.ArrayList;
import java.util.List;

/**
 * The fewest nodes that cover a growing range of positions. They depend only on the range and its records, and not on
 * the levels of the nodes that were added.
 *
 * <p>Not thread-safe. Allocates only when it has more nodes than ever before, which is at most six for each level.
 */
final class Frontier {
    private final NodeHasher hasher = new NodeHasher();
    private final List<Node> nodes = new ArrayList<>();
    private int size;
    private long first;
    private long last;

    /** Creates an empty range that starts at a position. */
    Frontier(final long first) {
        this.first = first;
        last = first - 1;
    }

    long first() {
        return first;
    }

    /** Returns the last position, which precedes the first while the range is empty. */
    long last() {
        return last;
    }

    boolean isNext(final Node node) {
        return node.first() == last + 1;
    }

    /** Extends the range by a copy of the node that follows it. */
    void add(final Node node) {
        if (!isNext(node)) {
            throw new IllegalStateException("the hash chain has a gap: last=" + last + " next=" + node.first());
        }
        if (size == nodes.size()) {
            nodes.add(new Node());
        }
        nodes.get(size++).set(node);
        last = node.last;
        for (int level = node.level + 1; isComplete(level); level++) {
            size -= Node.CHILDREN - 1;
            hasher.merge(nodes, size - 1);
        }
    }

    /** Returns whether the range ends with all positions of a node of this level. */
    private boolean isComplete(final int level) {
        final long span = Node.span(level);
        return (last & span - 1) == 0 && last - span + 1 >= first;
    }

    int size() {
        return size;
    }

    Node node(final int index) {
        return nodes.get(index);
    }

    /** Becomes the empty range that starts at a position. */
    void restart(final long position) {
        size = 0;
        first = position;
        last = position - 1;
    }

    boolean isSame(final Frontier other) {
        boolean isSame = size == other.size;
        for (int i = 0; isSame && i < size; i++) {
            isSame = nodes.get(i).isSame(other.nodes.get(i));
        }
        return isSame;
    }

    /** Returns the checkpoint of the range, which must not be empty. */
    ChainCheckpoint checkpoint(final long journalId) {
        return hasher.checkpointOf(journalId, nodes.subList(0, size));
    }
}
