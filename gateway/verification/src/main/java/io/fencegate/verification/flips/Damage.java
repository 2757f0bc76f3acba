package io.fencegate.verification.flips;

import io.fencegate.verification.flips.DirectoryImage.Content;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * One thing that is wrong with a folder, as a seed draws it. Immutable.
 *
 * @param kind of damage
 * @param file that is damaged
 * @param offset of the first byte that is not what it was
 * @param folder damaged so
 */
record Damage(Kind kind, String file, long offset, DirectoryImage folder) {
    private static final int PAGE_LENGTH = 4096;
    private static final int TRIES = 64;

    /** What may be wrong. */
    enum Kind {
        /** One bit of one byte is another. */
        FLIPPED,
        /** A page is zero, as what never came to the disk. */
        ZEROED,
        /** The file ends earlier. */
        CUT,
        /** The file's rest is zero, as that of a copy which was broken off. */
        HALF_COPIED,
        /** The file is not there. */
        MISSING,
        /** It holds what another one held, and the other way round. */
        EXCHANGED
    }

    /** Draws one: of ten, five are flipped bits. @param whole folder @param random of the seed */
    static Damage next(final DirectoryImage whole, final Random random) {
        final Kind[] kinds = Kind.values();
        final Kind kind = random.nextBoolean() ? Kind.FLIPPED : kinds[1 + random.nextInt(kinds.length - 1)];
        final List<String> names = List.copyOf(whole.files().keySet());
        final String name = names.get(random.nextInt(names.size()));
        final Content content = whole.files().get(name);
        final int offset = place(content, random);
        return switch (kind) {
            case FLIPPED -> new Damage(kind, name, offset, whole.with(name, flip(content, offset, random)));
            case ZEROED -> {
                final int page = offset / PAGE_LENGTH * PAGE_LENGTH;
                yield new Damage(kind, name, page, whole.with(name, zero(content, page, page + PAGE_LENGTH)));
            }
            case CUT -> {
                final byte[] bytes = Arrays.copyOf(content.bytes(), Math.min(offset, content.bytes().length));
                yield new Damage(kind, name, offset, whole.with(name, new Content(bytes, offset)));
            }
            case HALF_COPIED ->
                new Damage(kind, name, offset, whole.with(name, zero(content, offset, Integer.MAX_VALUE)));
            case MISSING -> new Damage(kind, name, 0, whole.with(name, null));
            case EXCHANGED -> {
                final String other = names.get(random.nextInt(names.size()));
                final Content others = whole.files().get(other);
                yield new Damage(
                        kind, name + " " + other, 0, whole.with(name, others).with(other, content));
            }
        };
    }

    /** A byte that is in use, mostly; or any. */
    private static int place(final Content content, final Random random) {
        final int used = content.bytes().length;
        if (used == 0 || random.nextInt(TRIES) == 0) {
            return random.nextInt((int) Math.max(1, content.length()));
        }
        int offset = random.nextInt(used);
        for (int tries = 0; content.bytes()[offset] == 0 && tries < TRIES; tries++) {
            offset = random.nextInt(used);
        }
        return offset;
    }

    private static Content flip(final Content content, final int offset, final Random random) {
        final byte[] bytes = Arrays.copyOf(content.bytes(), Math.max(offset + 1, content.bytes().length));
        bytes[offset] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        return new Content(bytes, Math.max(content.length(), bytes.length));
    }

    private static Content zero(final Content content, final int from, final int to) {
        final byte[] bytes = content.bytes().clone();
        if (from < bytes.length) {
            Arrays.fill(bytes, from, Math.min(to, bytes.length), (byte) 0);
        }
        return new Content(bytes, content.length());
    }

    /** Whether nothing is left behind its place, so that nobody can know that there was more. */
    boolean isToTheEnd() {
        return kind == Kind.CUT || kind == Kind.HALF_COPIED;
    }

    /** For whoever asks what was wrong. */
    String describe() {
        return kind + " file=" + file + " offset=" + offset;
    }
}
