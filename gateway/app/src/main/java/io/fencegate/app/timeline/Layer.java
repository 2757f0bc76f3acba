package io.fencegate.app.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * A bounded set of items of one kind. Each stays separate while there is room. Then those of one holder and resource
 * that start in the same time slot are merged, and the slots double as needed. If few slots are left, resources are
 * merged too.
 */
final class Layer {
    private static final int NAME_BITS = 12;
    private static final int SLOT_BITS = Long.SIZE - 2 * NAME_BITS;
    private static final int FIRST_SHIFT = 20;
    private static final int SLOTS_MIN = 16;

    private final int itemsMax;
    private List<Item> items = new ArrayList<>();
    private Long2ObjectHashMap<Item> bySlot;
    private int shift;
    private int resourcesKept = 1 << NAME_BITS;
    private long firstNs = Long.MAX_VALUE;
    private long lastNs = Long.MIN_VALUE;

    /** Creates a layer; {@code itemsMax} must be more than twice the number of lanes. */
    Layer(final int itemsMax) {
        this.itemsMax = itemsMax;
    }

    void add(
            final int lane,
            final int resource,
            final long startNs,
            final long endNs,
            final long token,
            final Supplier<String> detail) {
        firstNs = Math.min(firstNs, startNs);
        lastNs = Math.max(lastNs, startNs);
        final Item known = bySlot == null ? null : bySlot.get(key(lane, kept(resource), startNs));
        if (known != null) {
            known.add(startNs, endNs, token, token, 1);
            return;
        }
        final Item item = new Item(lane, kept(resource), startNs, endNs, token);
        item.detail = detail.get();
        items.add(item);
        if (bySlot != null) {
            bySlot.put(key(lane, item.resource, startNs), item);
        }
        while (items.size() > itemsMax) {
            coarsen();
        }
    }

    boolean isMerged() {
        return bySlot != null;
    }

    List<Item> items() {
        items.sort(Comparator.comparingLong(item -> item.startNs));
        return items;
    }

    private void coarsen() {
        if (bySlot != null && lastNs - firstNs >> shift < SLOTS_MIN && resourcesKept > 1) {
            resourcesKept /= 2;
        } else {
            shift = Math.max(FIRST_SHIFT, shift + 1);
        }
        final List<Item> merged = new ArrayList<>();
        bySlot = new Long2ObjectHashMap<>();
        for (final Item item : items) {
            item.resource = kept(item.resource);
            final long key = key(item.lane, item.resource, item.startNs);
            final Item known = bySlot.get(key);
            if (known == null) {
                bySlot.put(key, item);
                merged.add(item);
            } else {
                known.add(item.startNs, item.endNs, item.tokenFirst, item.tokenLast, item.count);
            }
        }
        items = merged;
    }

    private int kept(final int resource) {
        return resource < resourcesKept ? resource : Names.OTHERS;
    }

    /** The key holds only the slot's low bits, which cover 36 years even at the finest resolution. */
    private long key(final int lane, final int resource, final long timeNs) {
        return (long) (lane << NAME_BITS | resource) << SLOT_BITS | timeNs >> shift & (1L << SLOT_BITS) - 1;
    }
}
