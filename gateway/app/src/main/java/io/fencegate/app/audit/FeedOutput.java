package io.fencegate.app.audit;

import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.BookmarkFile;
import io.fencegate.client.log.FeedBookmark;
import java.nio.file.Path;

/** Where {@code audit --url} prints its rows, and stores how far it has got. Not thread-safe. */
interface FeedOutput extends AutoCloseable {
    /** Returns the terminal whose output takes the rows. */
    Terminal terminal();

    /** Returns the stored bookmark, or null. */
    FeedBookmark saved();

    /** Notes that the rows up to a bookmark are flushed. Stores it at the first call, and then a few times a second. */
    void onPrinted(FeedBookmark bookmark);

    /** Stores the last bookmark now. */
    void save();

    @Override
    default void close() {}

    /** Standard output, with the file of {@code --bookmark-file} if there is one. */
    final class Standard implements FeedOutput {
        private final Terminal terminal;
        private final BookmarkFile<FeedBookmark> file;
        private FeedBookmark printed;

        Standard(final Terminal terminal, final Path bookmarkPath) {
            this.terminal = terminal;
            file = bookmarkPath == null ? null : new BookmarkFile<>(bookmarkPath, terminal, FeedBookmark::parse);
        }

        @Override
        public Terminal terminal() {
            return terminal;
        }

        @Override
        public FeedBookmark saved() {
            return file == null ? null : file.saved();
        }

        @Override
        public void onPrinted(final FeedBookmark bookmark) {
            printed = bookmark;
            if (file != null) {
                file.saveIfDue(() -> bookmark);
            }
        }

        @Override
        public void save() {
            if (file != null) {
                file.save(printed);
            }
        }
    }
}
