package io.fencegate.client.connection.engine.read;

import io.fencegate.client.connection.engine.callback.ClientLog;
import io.fencegate.client.connection.engine.future.Futures;
import io.fencegate.client.connection.engine.loop.Activity;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.connection.engine.loop.Task;
import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.fetch.FetchLinks;
import io.fencegate.client.fetch.PendingList;
import io.fencegate.client.fetch.ReadStart;
import io.fencegate.client.fetch.ReturnedOffsets;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.LogRecord;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.takeover.LogRecords;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The reads, follows and listings of one connection. They outlive its polling client. Public methods are thread-safe. */
public final class SharedReads implements Task {
    private final Set<SharedFeed> feeds = new LinkedHashSet<>();
    private final List<Listing> listings = new ArrayList<>();
    private final ReturnedOffsets returned = new ReturnedOffsets();
    private final ClientLoop loop;
    private int prefixFeeds;
    private boolean isDetached;
    private boolean hasProgress;
    private boolean isSignalled;
    private boolean isDeliveryOwed;

    public SharedReads(final ClientLoop loop) {
        this.loop = loop;
        loop.add(this);
    }

    /** Starts a cursor, which runs until it ends or the feed is closed. */
    public SharedFeed start(final CursorRequest request) {
        loop.checkGateway();
        final SharedFeed feed = new SharedFeed(loop, this, request);
        loop.update(() -> {
            if (loop.isClosed()) {
                feed.onClosing();
            } else {
                feeds.add(feed);
                attach(links -> links.of(request.resource()).add(request));
            }
        });
        return feed;
    }

    /** Throws {@link IllegalArgumentException} if the prefix is invalid or not the bookmark's. */
    public FeedTask newFeed(final String prefix, final FeedBookmark from) {
        return new FeedTask(loop, this, prefix, from);
    }

    /** Returns how long the network may delay a read. */
    public long exchangeDelayNs() {
        return loop.exchangeDelayNs();
    }

    /** Returns the plain offsets that this connection has returned. */
    public ReturnedOffsets returned() {
        return returned;
    }

    /** Reads on the calling thread, and returns the next offset. */
    public long read(final String name, final long offset, final Consumer<? super LogRecord> handler) {
        try (SharedFeed feed = start(returned.startAt(name, offset).request(false, FetchCursor.Snapshots.SKIP))) {
            drain(feed, record -> handler.accept(LogRecords.copyOf(record, record.timestampNs())));
            final long next = feed.offsetToDeliver();
            returned.add(name, next, feed.markDelivered());
            return next;
        }
    }

    /** Reads on the calling thread, and returns the bookmark of the end. */
    public Bookmark read(final ReadStart from, final BiConsumer<? super LogRecord, ? super Bookmark> handler) {
        try (SharedFeed feed = start(from.request(false, FetchCursor.Snapshots.SKIP))) {
            drain(
                    feed,
                    record -> handler.accept(
                            LogRecords.copyOf(record, record.timestampNs()), from.bookmarkAt(record.positionAfter())));
            return from.bookmarkAt(feed.markDelivered().toPosition());
        }
    }

    private static void drain(final SharedFeed feed, final Consumer<RecordQueue> handler) {
        for (RecordQueue records = feed.take(); records != null; records = feed.take()) {
            while (records.next()) {
                handler.accept(records);
            }
        }
    }

    public List<ResourceInfo> list(final String prefix, final String after, final int limit) {
        loop.checkGateway();
        final Listing listing = new Listing(new PendingList(prefix, after, limit));
        loop.update(() -> {
            loop.checkOpen();
            listings.add(listing);
            attach(listing.pages::attach);
        });
        return Futures.join(listing.result);
    }

    /** Returns the largest number of records that a follower is known not to have handled. */
    public long followerLag() {
        return loop.locked(() -> feeds.stream().mapToLong(SharedFeed::lag).max().orElse(0));
    }

    /** Logs why a follow or a log has stopped in the background, unless the connection was closed. */
    public void reportEnd(final String what, final Throwable failure) {
        if (!loop.isClosed()) {
            loop.log().warn(ClientLog.Topic.GIVE_UP, what + " has stopped: " + failure);
        }
    }

    private void attach(final Consumer<FetchLinks> action) {
        isDetached |= !loop.hasClient();
        if (!isDetached) {
            action.accept(loop.client().fetchLinks());
        }
    }

    void remove(final SharedFeed feed) {
        feeds.remove(feed);
    }

    /** The feed of a prefix uses the current client, so its responses can wake the loop like those of a follow. */
    void onFeedAttached() {
        prefixFeeds++;
    }

    void onFeedDetached() {
        prefixFeeds--;
    }

    /** Receives responses and sends the fetches that are due. */
    void poll() {
        if (!isDetached && !loop.isDamaged() && !loop.isClosed()) {
            loop.client().fetchLinks().pollAlone();
        }
    }

    /** Keeps the loop awake for the records that are likely to follow, unless they will wake it. */
    void onRecords() {
        hasProgress |= !isSignalled;
    }

    /** The duty cycles try again, because a cursor that is full or has ended gets no further response. */
    void onDeliveryRefused() {
        isDeliveryOwed = true;
    }

    @Override
    public boolean work(final long nowNs) {
        if (isDeliveryOwed) {
            isDeliveryOwed = !feeds.stream().allMatch(SharedFeed::tryScheduleDelivery);
        }
        if (isDetached && loop.hasClient() && activity() == Activity.BUSY) {
            final FetchLinks links = loop.client().fetchLinks();
            feeds.forEach(feed -> links.of(feed.request().resource()).add(feed.request()));
            listings.forEach(listing -> listing.pages.attach(links));
        }
        isDetached &= !loop.hasClient();
        for (int i = listings.size() - 1; i >= 0; i--) {
            if (listings.get(i).work(nowNs)) {
                listings.remove(i).pages.detach();
            }
        }
        final FetchLinks links = isDetached || feeds.isEmpty() && prefixFeeds == 0
                ? null
                : loop.client().fetchLinks();
        isSignalled = links != null && links.isSignalled();
        loop.idle().setSignal(isSignalled ? links.signal() : null);
        final boolean hadProgress = hasProgress;
        hasProgress = false;
        return hadProgress;
    }

    @Override
    public Activity activity() {
        return feeds.isEmpty() && listings.isEmpty() ? Activity.RESTING : Activity.BUSY;
    }

    @Override
    public boolean isDone() {
        return loop.isClosed() && activity() == Activity.RESTING;
    }

    @Override
    public void onClosing() {
        onClientGone(LossReason.CLOSED);
        feeds.forEach(SharedFeed::onClosing);
        feeds.clear();
        listings.forEach(listing -> listing.result.completeExceptionally(loop.closedException()));
        listings.clear();
    }

    @Override
    public void onClientGone(final LossReason reason) {
        isDetached = true;
        loop.idle().setSignal(null);
        feeds.forEach(feed -> feed.request().detach());
        listings.forEach(listing -> listing.pages.detach());
    }

    /** A listing that a caller waits for. */
    private final class Listing {
        private final CompletableFuture<List<ResourceInfo>> result = new CompletableFuture<>();
        private final long createdNs = System.nanoTime();
        private final PendingList pages;
        private long responses;
        private long progressNs = System.nanoTime();

        Listing(final PendingList pages) {
            this.pages = pages;
        }

        /** Returns whether it has its result. */
        boolean work(final long nowNs) {
            if (responses != pages.responses()) {
                responses = pages.responses();
                progressNs = nowNs;
                hasProgress = true;
            }
            try {
                loop.checkFirstLogin();
                if (pages.isEnded()) {
                    final List<ResourceInfo> resources = pages.result();
                    resources.forEach(resource -> loop.onTokenSeen(resource.name(), resource.fenceToken(), createdNs));
                    result.complete(resources);
                } else if (pages.silentNs(nowNs - progressNs) > loop.timeoutNs()) {
                    throw pages.unreachable();
                }
            } catch (final RuntimeException failure) {
                result.completeExceptionally(failure);
            }
            return result.isDone();
        }
    }
}
