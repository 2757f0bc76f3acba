package io.fencegate.core.access;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * The rules of one principal, indexed for look-up by name. Entries are sorted by their bytes, and each links to the
 * longest other entry that is a prefix of it. A look-up finds the last entry that does not sort after the name, and
 * follows the links to the first that matches, so it takes few steps however many rules there are.
 *
 * <p>Immutable and thread-safe.
 */
final class PrefixIndex {
    private final Entry[] entries;

    PrefixIndex(final List<AccessRule> rules) {
        entries = rules.stream()
                .map(Entry::new)
                .sorted((one, other) -> Arrays.compareUnsigned(one.prefix, other.prefix))
                .toArray(Entry[]::new);
        final List<Entry> ancestors = new ArrayList<>();
        for (final Entry entry : entries) {
            while (!ancestors.isEmpty() && !ancestors.get(ancestors.size() - 1).isPrefixOf(entry.prefix)) {
                ancestors.remove(ancestors.size() - 1);
            }
            if (!ancestors.isEmpty()) {
                entry.parent = ancestors.get(ancestors.size() - 1);
                entry.rights |= entry.parent.rights;
            }
            ancestors.add(entry);
        }
    }

    /** Returns the bit mask of the rights that the rules give for a name. Does not allocate. */
    int rights(final DirectBuffer name, final int offset, final int length) {
        int low = 0;
        int high = entries.length - 1;
        while (low <= high) {
            final int middle = (low + high) >>> 1;
            if (entries[middle].sortsAfter(name, offset, length)) {
                high = middle - 1;
            } else {
                low = middle + 1;
            }
        }
        Entry entry = high < 0 ? null : entries[high];
        while (entry != null && !entry.isPrefixOf(name, offset, length)) {
            entry = entry.parent;
        }
        return entry == null ? 0 : entry.rights;
    }

    /** One rule. Its rights include those of the shorter prefixes that it starts with. */
    private static final class Entry {
        private final byte[] prefix;
        private Entry parent;
        private int rights;

        Entry(final AccessRule rule) {
            prefix = Utf8.bytes(rule.prefix());
            rights = rule.rights();
        }

        boolean isPrefixOf(final byte[] other) {
            return other.length >= prefix.length && Arrays.equals(prefix, 0, prefix.length, other, 0, prefix.length);
        }

        boolean isPrefixOf(final DirectBuffer name, final int offset, final int length) {
            return length >= prefix.length
                    && Utf8.commonPrefixLength(prefix, name, offset, prefix.length) == prefix.length;
        }

        boolean sortsAfter(final DirectBuffer name, final int offset, final int length) {
            final int shared = Math.min(prefix.length, length);
            final int same = Utf8.commonPrefixLength(prefix, name, offset, shared);
            if (same == shared) {
                return prefix.length > length;
            }
            return (prefix[same] & 0xFF) > (name.getByte(offset + same) & 0xFF);
        }
    }
}
