import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.log.LogState;
import java.time.Duration;
import java.util.TreeMap;

public class Ledger {
    public static void main(String... args) throws Exception {
        var balances = new TreeMap<String, Long>();
        var state = LogState.ofText(
                entry -> balances.merge(entry.split("=")[0], Long.valueOf(entry.split("=")[1]), Long::sum),
                () -> balances.entrySet().stream().map(Object::toString), // a snapshot: one entry per account
                balances::clear);
        try (var gate = FencegateConnection.connect();
                var log = gate.log("ledger", state, Duration.ofSeconds(2)); // a hot standby from here on
                var held = log.takeOver()) { // waits for the lock, fences the last holder, applies the rest
            while (true) {
                held.append("alice=-10", "bob=10"); // all or nothing; throws once fenced
                if (balances.get("bob") % 1000 == 0) { // every 100 transfers
                    held.snapshot(); // stores the state, and trims before the previous snapshot
                }
                System.out.println(balances);
                Thread.sleep(1000);
            }
        }
    }
}
