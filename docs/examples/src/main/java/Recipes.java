import static java.nio.charset.StandardCharsets.UTF_8;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.LeaderJob;
import java.time.Duration;
import java.util.List;

/** Short solutions to common tasks. */
final class Recipes {
    private Recipes() {}

    /** Returns false if another host has run this tick. */
    static boolean report(FencegateConnection gate, String text) throws Exception {
        var tick = gate.mutex("report").withMinimumHold(Duration.ofSeconds(30)).tryAcquire(Duration.ZERO);
        if (tick.isEmpty()) {
            return false;
        }
        try (var held = tick.get()) {
            held.write(text.getBytes(UTF_8));
            return true;
        }
    }

    /** Waits as a standby, and then issues the invoice number after the last leader's. */
    static void issueInvoice(FencegateConnection gate) throws Exception {
        gate.election("invoices", Duration.ofSeconds(5)).runAsLeader(held -> {
            long last = held.read()
                    .map(record -> Long.parseLong(new String(record.payload(), UTF_8)))
                    .orElse(0L);
            held.write(Long.toString(last + 1).getBytes(UTF_8));
        });
    }

    static void withOrder(FencegateConnection gate, long orderId, LeaderJob<Exception> work) throws Exception {
        try (var held = gate.lock("order/" + orderId).acquire()) {
            work.run(held);
        }
    }

    /** Returns once the record is stored, without waiting for the release. */
    static void markPaid(FencegateConnection gate) throws Exception {
        try (var held = gate.mutex("orders").acquire()) {
            held.write("paid".getBytes());
            held.closeInBackground(); // the close() at the end of the block then does nothing
        }
    }

    /** Works on whichever of eight shards is free. */
    static void workOnShard(FencegateConnection gate) throws Exception {
        try (var permit = gate.semaphore("workers", 8).acquire()) {
            permit.lock().write(("shard " + permit.slot()).getBytes());
        }
    }

    /** Holds both accounts while it writes to them. The two writes are not atomic. */
    static void transfer(FencegateConnection gate) throws Exception {
        try (var held = gate.lockAll(List.of("account/7", "account/3")).acquire()) {
            held.get("account/3").write("debit".getBytes());
            held.get("account/7").write("credit".getBytes());
        }
    }

    /** Returns true if the name now belongs to this account. */
    static boolean claim(FencegateConnection gate, String name, String account) throws Exception {
        try (var held = gate.lock("user/" + name).acquire()) {
            var owner = held.read();
            if (owner.isPresent()) {
                return account.equals(new String(owner.get().payload(), UTF_8));
            }
            held.write(account.getBytes(UTF_8));
            return true;
        }
    }
}
