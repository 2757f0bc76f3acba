package io.fencegate.core.lease.order;

import org.agrona.DirectBuffer;

/**
 * An intrusive AVL tree of elements in name order. Operations take logarithmic time whatever the names are, and none
 * allocates; 1,000,000 names are at most 28 levels deep. No result depends on the tree's shape.
 *
 * <p>Not thread-safe.
 *
 * @param <E> the element type; an element is in at most one tree at a time
 */
public final class NameTree<E extends NameTree.Node<E>> {
    private E root;
    private int size;

    public int size() {
        return size;
    }

    /** Returns the element with a name, or null. */
    public E find(final DirectBuffer name) {
        E node = root;
        while (node != null) {
            final int comparison = NameOrder.compare(name, node.name());
            if (comparison == 0) {
                return node;
            }
            node = comparison < 0 ? node.left : node.right;
        }
        return null;
    }

    /** Returns the element with the lowest name, or null if the tree is empty. */
    public E first() {
        return root == null ? null : leftmost(root);
    }

    /**
     * Returns the first element after a name, which need not be in the tree, or null if there is none.
     *
     * @param isIncluded whether an element with exactly this name qualifies
     */
    public E from(final DirectBuffer name, final boolean isIncluded) {
        E found = null;
        E node = root;
        while (node != null) {
            final int comparison = NameOrder.compare(name, node.name());
            if (comparison < 0 || (comparison == 0 && isIncluded)) {
                found = node;
                node = node.left;
            } else {
                node = node.right;
            }
        }
        return found;
    }

    /** Returns the successor of an element of this tree, or null if it is the last. */
    public E next(final E element) {
        if (element.right != null) {
            return leftmost(element.right);
        }
        E below = element;
        E node = element.parent;
        while (node != null && node.right == below) {
            below = node;
            node = node.parent;
        }
        return node;
    }

    /** Adds an element, which must not be in any tree. Its name must not be in this one. */
    public void add(final E element) {
        E parent = null;
        E node = root;
        boolean isLeft = false;
        while (node != null) {
            parent = node;
            isLeft = NameOrder.compare(element.name(), node.name()) < 0;
            node = isLeft ? node.left : node.right;
        }
        element.parent = parent;
        element.height = 1;
        if (parent == null) {
            root = element;
        } else if (isLeft) {
            parent.left = element;
        } else {
            parent.right = element;
        }
        size++;
        balance(parent);
    }

    /** Removes an element, which must be in this tree. */
    public void remove(final E element) {
        final E lowest;
        if (element.left != null && element.right != null) {
            final E successor = leftmost(element.right);
            lowest = successor.parent == element ? successor : successor.parent;
            if (lowest != successor) {
                replace(successor, successor.right);
                setChild(successor, element.right, false);
            }
            replace(element, successor);
            setChild(successor, element.left, true);
            successor.height = element.height;
        } else {
            lowest = element.parent;
            replace(element, element.left == null ? element.right : element.left);
        }
        element.left = null;
        element.right = null;
        element.parent = null;
        size--;
        balance(lowest);
    }

    /** Rebalances upwards from a changed node, until a subtree keeps its height. */
    private void balance(final E changed) {
        E node = changed;
        while (node != null) {
            final int heightBefore = node.height;
            final int balanceFactor = height(node.left) - height(node.right);
            E top = node;
            if (balanceFactor > 1) {
                if (height(node.left.left) < height(node.left.right)) {
                    rotateLeft(node.left);
                }
                top = rotateRight(node);
            } else if (balanceFactor < -1) {
                if (height(node.right.right) < height(node.right.left)) {
                    rotateRight(node.right);
                }
                top = rotateLeft(node);
            } else {
                updateHeight(node);
            }
            if (top.height == heightBefore) {
                return;
            }
            node = top.parent;
        }
    }

    private E rotateLeft(final E node) {
        final E top = node.right;
        replace(node, top);
        setChild(node, top.left, false);
        setChild(top, node, true);
        updateHeight(node);
        updateHeight(top);
        return top;
    }

    private E rotateRight(final E node) {
        final E top = node.left;
        replace(node, top);
        setChild(node, top.right, true);
        setChild(top, node, false);
        updateHeight(node);
        updateHeight(top);
        return top;
    }

    /** Replaces a node in its parent with another node, or with null. */
    private void replace(final E node, final E successor) {
        final E parent = node.parent;
        if (successor != null) {
            successor.parent = parent;
        }
        if (parent == null) {
            root = successor;
        } else if (parent.left == node) {
            parent.left = successor;
        } else {
            parent.right = successor;
        }
    }

    private static <E extends Node<E>> void setChild(final E parent, final E child, final boolean isLeft) {
        if (isLeft) {
            parent.left = child;
        } else {
            parent.right = child;
        }
        if (child != null) {
            child.parent = parent;
        }
    }

    private static <E extends Node<E>> void updateHeight(final E node) {
        node.height = 1 + Math.max(height(node.left), height(node.right));
    }

    private static int height(final Node<?> node) {
        return node == null ? 0 : node.height;
    }

    private static <E extends Node<E>> E leftmost(final E top) {
        E node = top;
        while (node.left != null) {
            node = node.left;
        }
        return node;
    }

    /** The base class of elements. While an element is in no tree, it may be in a {@link IntrusiveList}. */
    public abstract static class Node<E extends Node<E>> extends IntrusiveList.Link<E> {
        E left;
        E right;
        E parent;
        int height;

        /** Returns the element's key, which must not change while it is in a tree. */
        public abstract DirectBuffer name();
    }
}
