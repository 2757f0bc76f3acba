import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.WriteListener;
import io.fencegate.client.lease.Lease;
import io.fencegate.core.grant.Verdict;
import java.time.Duration;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/** Pipelines writes with the polling client, which allocates nothing per write. */
public class ZeroAllocationWriter implements WriteListener {
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[Long.BYTES]);
    private final IdleStrategy idle = new BackoffIdleStrategy();
    private long accepted;

    /** Takes an optional connection string. */
    public static void main(String... args) {
        try (FencegateClient client = args.length > 0 ? FencegateClient.connect(args[0]) : FencegateClient.connect()) {
            Lease lease = client.acquire("ticks", Duration.ofMinutes(1), Duration.ofSeconds(10));
            try (FencedWriter writer = client.open(lease.grant())) {
                new ZeroAllocationWriter().write(writer, 100_000);
                System.out.println("accepted=" + writer.sequenceAcknowledged());
            } finally {
                client.release(lease.grant());
            }
        }
    }

    void write(FencedWriter writer, long count) {
        long offered = 0;
        accepted = 0;
        while (accepted < count) {
            int work = writer.poll(this, 64);
            if (writer.stopReason() != null) {
                throw writer.stopCause();
            }
            payload.putLong(0, offered);
            if (offered < count && writer.offer(payload, 0, Long.BYTES) > 0) { // negative: poll and try again
                offered++;
                work++;
            }
            idle.idle(work);
        }
    }

    @Override
    public void onAccepted(long sequence, Verdict verdict, long generation, long position) {
        accepted++;
    }

    @Override
    public void onRefused(long sequence, Verdict verdict, long fenceToken, long fenceClientId, long expected) {
        throw new IllegalStateException("write " + sequence + " was refused: " + verdict);
    }

    @Override
    public void onInDoubt(long sequence, Verdict verdict, long fenceToken, long fenceClientId) {
        throw new IllegalStateException("write " + sequence + " may or may not be in the journal");
    }

    @Override
    public void onTimedOut(long sequence) {
        throw new IllegalStateException("write " + sequence + " timed out");
    }
}
