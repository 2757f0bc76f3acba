package io.fencegate.client.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/**
 * The directory of one open. Every change that readers can see is a rename out of it or into it, so deleting it revokes
 * that holder. It follows no symbolic link.
 */
record StagingDirectory(Path path) {
    private static final String DRAFT = "draft";
    private static final String CLAIMED = "claimed";
    private static final String DISCARDED = "discarded";

    /** Writes and syncs the draft. */
    void writeDraft(final InputStream content, final Consumer<Step> steps) throws IOException {
        try (FileChannel channel =
                FileChannel.open(path.resolve(DRAFT), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            steps.accept(Step.DRAFT_CREATED);
            content.transferTo(Channels.newOutputStream(channel));
            channel.force(true);
        }
        steps.accept(Step.DRAFT_SYNCED);
    }

    /** Moves the draft out, replacing the target. */
    void moveDraftTo(final Path target) throws IOException {
        Files.move(path.resolve(DRAFT), target, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Announces that the draft is about to take the next sequence. */
    void claim() throws IOException {
        moveDraftTo(path.resolve(CLAIMED));
    }

    /** Called by another holder of the same token: turns a claimed draft back into a draft. */
    void cancelClaim() throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            tryMove(path.resolve(CLAIMED), path.resolve(DRAFT));
        }
    }

    /** Returns false if the claim was cancelled, or this directory deleted. */
    boolean tryPublishClaimed(final Path version) throws IOException {
        return tryMove(path.resolve(CLAIMED), version);
    }

    /** Deletes a version, unless this directory has been deleted. */
    void discard(final Path version) throws IOException {
        if (tryMove(version, path.resolve(DISCARDED))) {
            Files.deleteIfExists(path.resolve(DISCARDED));
        }
    }

    /** Deletes the claimed file first, because another holder may rename it back to the draft. */
    void deleteDraft() throws IOException {
        Files.deleteIfExists(path.resolve(CLAIMED));
        Files.deleteIfExists(path.resolve(DRAFT));
    }

    /** Deletes this directory with its files. Renaming it would not stop a rename whose path is already resolved. */
    void delete() throws IOException {
        for (int attempt = 1; ; attempt++) {
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                for (final Path file : ResourceDirectory.children(path)) {
                    Files.deleteIfExists(file);
                }
            }
            try {
                Files.deleteIfExists(path);
                return;
            } catch (final DirectoryNotEmptyException refilled) {
                if (attempt == ResourceDirectory.ATTEMPTS_MAX) {
                    throw refilled;
                }
            }
        }
    }

    private static boolean tryMove(final Path source, final Path target) throws IOException {
        try {
            Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (final NoSuchFileException missing) {
            return false;
        }
    }
}
