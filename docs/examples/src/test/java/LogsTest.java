import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLog;
import io.fencegate.client.connection.ReplicatedLog;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.log.LogState;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FencegateExtension.class)
class LogsTest {
    static boolean register(FencegateConnection gate, String user, byte[] account) throws InterruptedException {
        try (var held = gate.mutex("user/" + user).acquire()) {
            held.writeIfNext(0, account);
            return true;
        } catch (OffsetMismatchException taken) {
            return false;
        }
    }

    @Test
    void aUsernameIsRegisteredOnce(FencegateConnection gate) throws Exception {
        assertTrue(register(gate, "alice", "account 17".getBytes()));
        assertFalse(register(gate, "alice", "account 18".getBytes()));
    }

    @Test
    void aFollowerContinuesARead(FencegateConnection gate) throws Exception {
        var orders = new LinkedBlockingQueue<String>();
        try (var held = gate.lock("orders").acquire()) {
            held.write("first".getBytes());
            long next = gate.read("orders", 0, record -> orders.add(record.text())); // up to now, on this thread
            var follower = gate.follow("orders", next, record -> orders.add(record.text())); // in the background
            held.write("second".getBytes());
            assertEquals(List.of("first", "second"), List.of(orders.take(), orders.take()));
            follower.close();
        }
    }

    static void lead(ReplicatedLog log, Consumer<HeldLog> work) throws InterruptedException {
        while (true) {
            try (HeldLog held = log.takeOver()) {
                work.accept(held);
                return;
            } catch (LockLostException | NotReachableException | InDoubtException ended) {
                System.err.println("a standby again: " + ended.getMessage());
            }
        }
    }

    @Test
    void aHolderThatLostTheLockTakesOverAgain(EmbeddedFencegate fencegate) throws Exception {
        var jobs = new ArrayList<String>();
        var others = new ArrayList<String>();
        var log = fencegate.connect().log("again", LogState.ofText(jobs::add, jobs::stream, jobs::clear));
        var rival = fencegate.connect().log("again", LogState.ofText(others::add, others::stream, others::clear));

        lead(log, held -> {
            if (jobs.isEmpty()) {
                fencegate.expireLease("again");
                try (var between = assertDoesNotThrow(rival::takeOver)) {
                    between.append("build");
                }
            }
            held.append("test");
        });
        assertEquals(List.of("build", "test"), jobs);
    }

    @Test
    void aStandbyTakesOver(EmbeddedFencegate fencegate) throws Exception {
        var first = new ArrayList<String>();
        var second = new ArrayList<String>();
        var leader = fencegate.connect().log("jobs", LogState.ofText(first::add, first::stream, first::clear));
        var standby = fencegate.connect().log("jobs", LogState.ofText(second::add, second::stream, second::clear));

        leader.takeOver().append("build", "test");
        fencegate.expireLease("jobs");
        standby.takeOver();
        assertEquals(List.of("build", "test"), second);
    }
}
