import io.fencegate.client.log.BufferState;
import io.fencegate.client.log.LogRecordView;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import orders.CancelOrderDecoder;
import orders.MessageHeaderDecoder;
import orders.NewOrderDecoder;
import orders.Side;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/** A limit order book with price-time priority. It allocates only when more orders rest than ever before. */
public class OrderBook implements BufferState {
    static final int PRICES = 256;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewOrderDecoder newOrder = new NewOrderDecoder();
    private final CancelOrderDecoder cancelOrder = new CancelOrderDecoder();
    private final Long2ObjectHashMap<Order> resting = new Long2ObjectHashMap<>();
    private final ArrayDeque<Order> unused = new ArrayDeque<>();

    /** For each price, the head of a circular list of its orders. They are all on one side. */
    private final Order[] levels = new Order[PRICES];

    private int bestBid = -1; // no bid is above it
    private int bestAsk = PRICES; // no ask is below it
    private long lastId;
    private long volume;
    private long tradeHash;

    private static final class Order {
        long id;
        int quantity;
        boolean isBuy;
        Order previous = this;
        Order next = this;
    }

    public OrderBook() {
        for (int price = 0; price < PRICES; price++) {
            levels[price] = new Order();
        }
    }

    @Override
    public void applyView(LogRecordView record) {
        DirectBuffer message = record.payload();
        switch (header.wrap(message, 0).templateId()) {
            case NewOrderDecoder.TEMPLATE_ID -> {
                newOrder.wrapAndApplyHeader(message, 0, header);
                lastId = newOrder.id();
                place(lastId, newOrder.side() == Side.BUY, newOrder.price(), newOrder.quantity());
            }
            case CancelOrderDecoder.TEMPLATE_ID -> {
                cancelOrder.wrapAndApplyHeader(message, 0, header);
                lastId = cancelOrder.id();
                Order order = resting.get(cancelOrder.orderId());
                if (order != null) {
                    remove(order);
                }
            }
            // Stops the log: a book that skipped the message would differ from the leader's.
            default -> throw new IllegalArgumentException("unknown message: template=" + header.templateId());
        }
    }

    private void place(long id, boolean isBuy, int price, int quantity) {
        if (price < 0 || price >= PRICES || quantity <= 0) {
            return; // every replica rejects it in the same way
        }
        int left = quantity;
        while (left > 0 && (isBuy ? bestAsk <= price : bestBid >= price)) {
            int best = isBuy ? bestAsk : bestBid;
            Order oldest = levels[best].next;
            if (oldest != levels[best] && oldest.isBuy != isBuy) {
                left -= trade(oldest, id, best, left);
            } else if (isBuy) {
                bestAsk++;
            } else {
                bestBid--;
            }
        }
        if (left > 0) {
            add(id, isBuy, price, left);
        }
    }

    private int trade(Order maker, long takerId, int price, int wanted) {
        int quantity = Math.min(wanted, maker.quantity);
        volume += quantity;
        tradeHash = 31 * (31 * (31 * (31 * tradeHash + maker.id) + takerId) + price) + quantity;
        maker.quantity -= quantity;
        if (maker.quantity == 0) {
            remove(maker);
        }
        return quantity;
    }

    private void add(long id, boolean isBuy, int price, int quantity) {
        Order order = unused.isEmpty() ? new Order() : unused.pop();
        order.id = id;
        order.isBuy = isBuy;
        order.quantity = quantity;
        order.next = levels[price];
        order.previous = levels[price].previous;
        order.previous.next = order;
        order.next.previous = order;
        resting.put(id, order);
        if (isBuy) {
            bestBid = Math.max(bestBid, price);
        } else {
            bestAsk = Math.min(bestAsk, price);
        }
    }

    private void remove(Order order) {
        order.previous.next = order.next;
        order.next.previous = order.previous;
        resting.remove(order.id);
        unused.push(order);
    }

    @Override
    public void save(DataOutputStream out) throws IOException {
        out.writeLong(lastId);
        out.writeLong(volume);
        out.writeLong(tradeHash);
        out.writeInt(resting.size());
        for (int price = 0; price < PRICES; price++) {
            for (Order order = levels[price].next; order != levels[price]; order = order.next) {
                out.writeLong(order.id);
                out.writeBoolean(order.isBuy);
                out.writeInt(price);
                out.writeInt(order.quantity);
            }
        }
    }

    @Override
    public void load(DataInputStream in) throws IOException {
        for (Order level : levels) {
            while (level.next != level) {
                remove(level.next);
            }
        }
        lastId = in.readLong();
        volume = in.readLong();
        tradeHash = in.readLong();
        for (int count = in.readInt(); count > 0; count--) {
            add(in.readLong(), in.readBoolean(), in.readInt(), in.readInt());
        }
    }

    /** Returns the number of the last message that was applied. */
    long lastId() {
        return lastId;
    }

    /** Sums up every trade and every resting order, so that two books can be compared. */
    @Override
    public String toString() {
        long orderHash = 0;
        for (int price = 0; price < PRICES; price++) {
            for (Order order = levels[price].next; order != levels[price]; order = order.next) {
                orderHash = 31 * (31 * (31 * orderHash + order.id) + price) + order.quantity;
            }
        }
        return "BOOK messages=%d volume=%d trades=%x resting=%d orders=%x"
                .formatted(lastId, volume, tradeHash, resting.size(), orderHash);
    }
}
