import io.fencegate.client.FencegateClient;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.LogListener;
import java.time.Duration;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** A matching engine with a hot standby, on one thread and without garbage. Start it twice, and kill the leader. */
public class MatchingEngine implements LogListener {
    private static final int MESSAGES_PER_SNAPSHOT = 100_000;
    private static final int OFFERS_PER_CYCLE = 64;

    private final OrderBook book = new OrderBook();
    private final OrderFeed feed = new OrderFeed();
    private final long messageCount;
    private long nextId;
    private long snapshotId;

    MatchingEngine(long messageCount) {
        this.messageCount = messageCount;
    }

    /** Takes the number of messages, after which it prints the book and stands by until it is stopped. */
    public static void main(String... args) {
        new MatchingEngine(args.length > 0 ? Long.parseLong(args[0]) : 1_000_000).run();
    }

    void run() {
        IdleStrategy idle = new BackoffIdleStrategy();
        boolean isPrinted = false;
        try (FencegateClient client = FencegateClient.connect(); // FENCEGATE_URL, or the local `fencegate up`
                PolledLog log = client.log("book", book)) {
            log.campaign(Duration.ofSeconds(2), this); // a hot standby, until it gets the lock
            while (!Thread.currentThread().isInterrupted()) {
                idle.idle(client.poll() + log.poll() + offerMessages(log));
                if (!isPrinted && book.lastId() >= messageCount) {
                    System.out.println(book);
                    isPrinted = true;
                }
            }
        }
    }

    private int offerMessages(PolledLog log) {
        if (log.isHolder() && nextId >= snapshotId && log.offerSnapshot() >= 0) {
            snapshotId = nextId + MESSAGES_PER_SNAPSHOT;
        }
        int count = 0;
        while (log.isHolder() && count < OFFERS_PER_CYCLE && nextId <= messageCount) {
            if (log.offer(feed.buffer(), 0, feed.encode(nextId)) < 0) {
                break; // back pressure: poll, and offer the message again
            }
            nextId++;
            count++;
        }
        return count;
    }

    @Override
    public void onTakeOver(long token) {
        nextId = book.lastId() + 1; // the book has every message that any earlier leader has stored
        snapshotId = nextId + MESSAGES_PER_SNAPSHOT;
        System.out.println("LEADER token=" + token + " next=" + nextId);
    }

    @Override
    public void onStandby(RuntimeException cause) {
        System.out.println("STANDBY " + cause.getMessage());
    }

    @Override
    public void onRefused(RefusedException cause) {
        throw cause; // a full disk; to go on instead, offer a snapshot and resume at book.lastId() + 1
    }
}
