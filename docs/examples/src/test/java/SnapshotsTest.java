import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.StateFailedException;
import io.fencegate.client.log.LogState;
import io.fencegate.testkit.FencegateExtension;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FencegateExtension.class)
class SnapshotsTest {
    static LogState stateOf(Map<String, Long> balances) {
        return LogState.ofText(
                entry -> balances.merge(entry.split("=")[0], Long.valueOf(entry.split("=")[1]), Long::sum),
                () -> balances.entrySet().stream().map(Object::toString),
                balances::clear);
    }

    @Test
    void aLogRecoversFromAFaultySnapshot(FencegateConnection gate) throws Exception {
        try (var log = gate.log("ledger", LogState.ofText(entry -> {}, () -> Stream.of("faulty"), () -> {}));
                var held = log.takeOver()) {
            held.append("alice=10");
            held.snapshot();
        }
        var broken = gate.log("ledger", stateOf(new TreeMap<>()));
        long faulty = assertThrows(StateFailedException.class, broken::takeOver).offset();

        var balances = new TreeMap<String, Long>();
        var state = stateOf(balances).verifiedBy(snapshot -> {
            var copy = new TreeMap<String, Long>();
            stateOf(copy).load(snapshot);
            return copy.equals(balances);
        });
        try (var log = gate.log("ledger", state.withoutSnapshot(faulty)); // the previous snapshot, and the records since
                var held = log.takeOver()) { // stores a new snapshot, and trims nothing
            held.append("bob=5");
        }

        var later = new TreeMap<String, Long>();
        gate.log("ledger", stateOf(later)).catchUp();
        assertEquals(Map.of("alice", 10L, "bob", 5L), later);
    }
}
