import orders.CancelOrderEncoder;
import orders.MessageHeaderEncoder;
import orders.NewOrderEncoder;
import orders.Side;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Stands in for an exchange's order entry: numbered messages, which a new leader can ask for again. */
public class OrderFeed {
    /** An order is cancelled this many messages later, which bounds the book. */
    private static final int LIFETIME = 20_001;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewOrderEncoder newOrder = new NewOrderEncoder();
    private final CancelOrderEncoder cancelOrder = new CancelOrderEncoder();

    /** Encodes the message with this number at the start of {@link #buffer()}, and returns its length. */
    int encode(long id) {
        if (id % 2 == 0) {
            return cancelOrder
                    .wrapAndApplyHeader(buffer, 0, header)
                    .id(id)
                    .orderId(id - LIFETIME)
                    .limit();
        }
        long random = (id * 0x9E3779B97F4A7C15L ^ id >>> 7) * 0xBF58476D1CE4E5B9L >>> 32;
        boolean isBuy = random % 2 == 0;
        return newOrder.wrapAndApplyHeader(buffer, 0, header)
                .id(id)
                .side(isBuy ? Side.BUY : Side.SELL)
                .price((int) (random / 2 % 64) + (isBuy ? 80 : 112))
                .quantity((int) (random / 128 % 100) + 1)
                .limit();
    }

    DirectBuffer buffer() {
        return buffer;
    }
}
