package io.fencegate.journal.sender;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.index.segment.LongArray;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import org.agrona.DirectBuffer;
import org.agrona.collections.Hashing;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Labels and principals outside the heap. A reference is the index of a text's first word plus 1, and 0 means unknown.
 * A text that was added recently is not stored again.
 *
 * <pre>
 *   label length, 1 byte | principal length, 1 byte | label | principal | zeros up to a multiple of 8
 * </pre>
 *
 * <p>Not thread-safe. Only {@link #identity} allocates.
 */
final class IdentityTexts {
    static final int UNKNOWN = 0;

    private static final int HEAD_LENGTH = 2;
    private static final int RECENT_COUNT = 4096;

    private final UnsafeBuffer text =
            new UnsafeBuffer(new byte[HEAD_LENGTH + 2 * JournalLimits.LABEL_LENGTH_MAX + Long.BYTES]);
    private final long seed = new SecureRandom().nextLong();
    private final int[] recent = new int[RECENT_COUNT];
    private final LongArray words = new LongArray();

    LongArray words() {
        return words;
    }

    /** Returns the reference of a label and a principal. */
    int add(final DirectBuffer label, final DirectBuffer principal) {
        text.putByte(0, (byte) label.capacity());
        text.putByte(1, (byte) principal.capacity());
        text.putBytes(HEAD_LENGTH, label, 0, label.capacity());
        text.putBytes(HEAD_LENGTH + label.capacity(), principal, 0, principal.capacity());
        text.putLong(HEAD_LENGTH + label.capacity() + principal.capacity(), 0);
        return addText();
    }

    /** Returns the reference of a text that another table has. */
    int add(final IdentityTexts other, final int reference) {
        if (reference == UNKNOWN) {
            return UNKNOWN;
        }
        load(other.words, reference);
        return addText();
    }

    /** Returns the identity, or null if it is unknown. */
    Identity identity(final int reference) {
        if (reference == UNKNOWN) {
            return null;
        }
        load(words, reference);
        return new Identity(stringAt(HEAD_LENGTH, lengthAt(0)), stringAt(HEAD_LENGTH + lengthAt(0), lengthAt(1)));
    }

    private String stringAt(final int index, final int length) {
        return length == 0 ? "" : text.getStringWithoutLengthUtf8(index, length);
    }

    private void load(final LongArray from, final int reference) {
        int word = 0;
        do {
            text.putLong(word * Long.BYTES, from.get(reference - 1 + word), ByteOrder.LITTLE_ENDIAN);
        } while (++word < wordCount());
    }

    private int addText() {
        long hash = seed;
        for (int word = 0; word < wordCount(); word++) {
            hash = Hashing.hash(hash ^ wordAt(word)) + seed;
        }
        final int slot = (int) hash & RECENT_COUNT - 1;
        if (!isStoredAt(recent[slot])) {
            recent[slot] = words.size() + 1;
            for (int word = 0; word < wordCount(); word++) {
                words.add(wordAt(word));
            }
        }
        return recent[slot];
    }

    /** The first word has the lengths, so a shorter text differs before it ends. */
    private boolean isStoredAt(final int reference) {
        boolean isEqual = reference != UNKNOWN;
        for (int word = 0; isEqual && word < wordCount(); word++) {
            isEqual = words.get(reference - 1 + word) == wordAt(word);
        }
        return isEqual;
    }

    private long wordAt(final int word) {
        return text.getLong(word * Long.BYTES, ByteOrder.LITTLE_ENDIAN);
    }

    private int wordCount() {
        return Math.ceilDiv(HEAD_LENGTH + lengthAt(0) + lengthAt(1), Long.BYTES);
    }

    private int lengthAt(final int index) {
        return Byte.toUnsignedInt(text.getByte(index));
    }
}
