package io.fencegate.storage.admission;

import io.aeron.Image;
import io.aeron.logbuffer.BlockHandler;
import java.util.ArrayList;
import org.agrona.collections.ArrayListUtil;

/**
 * Skips the requests of UDP clients that are not served, until their images close.
 *
 * <p>The media driver keeps an image until its subscriber has read all of it, even a rejected one whose client is gone.
 * Each would hold its log and its counters for as long as the gateway runs.
 *
 * <p>The admission agent's thread.
 */
final class DiscardedRequests {
    private static final BlockHandler SKIP = (buffer, offset, length, sessionId, termId) -> {};

    private final ArrayList<Image> images = new ArrayList<>();

    /** Takes an image that no other thread reads. */
    void add(final Image requests) {
        images.add(requests);
    }

    /** Returns the number of images that had requests. */
    int poll() {
        int work = 0;
        for (int i = images.size() - 1; i >= 0; i--) {
            final Image requests = images.get(i);
            try {
                work += requests.blockPoll(SKIP, requests.termBufferLength()) > 0 ? 1 : 0;
                if (requests.isClosed()) {
                    ArrayListUtil.fastUnorderedRemove(images, i);
                }
            } catch (final IndexOutOfBoundsException falseFrameLength) {
                // The rest cannot be read. Only a media driver that does not validate datagrams stores such a frame.
                ArrayListUtil.fastUnorderedRemove(images, i);
            }
        }
        return work;
    }
}
