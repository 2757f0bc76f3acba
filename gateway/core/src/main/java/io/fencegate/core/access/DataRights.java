package io.fencegate.core.access;

import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The names that one principal may read and write at a gateway.
 *
 * <p>Immutable and thread-safe.
 */
public final class DataRights {
    /** May read and write every name. */
    public static final DataRights ALL = within(NamePrefix.NONE);

    /** May read no name. */
    public static final DataRights NONE = new DataRights(List.of());

    private final List<AccessRule> rules;
    private final PrefixIndex index;

    /** The rules' prefixes, in byte order. */
    private final List<byte[]> readable;

    /** Each rule must allow reading. */
    DataRights(final List<AccessRule> rules) {
        this.rules = rules;
        index = new PrefixIndex(rules);
        readable = rules.stream()
                .map(rule -> Utf8.bytes(rule.prefix()))
                .sorted(Arrays::compareUnsigned)
                .toList();
    }

    /** Returns the rights to read and write the names with a prefix. */
    public static DataRights within(final NamePrefix prefix) {
        return new DataRights(List.of(new AccessRule(AccessRule.EVERYBODY, prefix.text(), Right.WRITE.bit())));
    }

    /** Returns whether a name may be used with {@link Right#READ} or {@link Right#WRITE}. Does not allocate. */
    public boolean allows(final Right right, final DirectBuffer name, final int offset, final int length) {
        return right.isGivenBy(index.rights(name, offset, length));
    }

    /**
     * Returns the lowest name or prefix that may be read and does not sort before the one that fills a buffer, or null
     * if there is none.
     */
    public DirectBuffer readableFrom(final DirectBuffer name) {
        if (allows(Right.READ, name, 0, name.capacity())) {
            return name;
        }
        final byte[] bytes = new byte[name.capacity()];
        name.getBytes(0, bytes);
        return readable.stream()
                .filter(prefix -> Arrays.compareUnsigned(prefix, bytes) > 0)
                .findFirst()
                .map(UnsafeBuffer::new)
                .orElse(null);
    }

    /** Returns whether these rights allow all that the others do. */
    public boolean includes(final DataRights other) {
        return other.rules.stream().allMatch(rule -> {
            final DirectBuffer prefix = new UnsafeBuffer(Utf8.bytes(rule.prefix()));
            final Right right = Right.WRITE.isGivenBy(rule.rights()) ? Right.WRITE : Right.READ;
            return allows(right, prefix, 0, prefix.capacity());
        });
    }
}
