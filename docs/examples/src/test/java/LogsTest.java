import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.Follower;
import io.fencegate.client.connection.HeldLog;
import io.fencegate.client.connection.ReplicatedLog;
import io.fencegate.client.error.HistoryChangedException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.log.Bookmark;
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
            var end = gate.read("orders", Bookmark.START, (record, after) -> orders.add(record.text())); // up to now
            var follower = gate.follow("orders", end, (record, after) -> orders.add(record.text())); // in background
            held.write("second".getBytes());
            assertEquals(List.of("first", "second"), List.of(orders.take(), orders.take()));
            follower.close();
        }
    }

    /** Stands for a database. */
    static class View {
        final LinkedBlockingQueue<String> rows = new LinkedBlockingQueue<>();
        volatile String bookmark = "start";

        String bookmark() {
            return bookmark;
        }

        void commit(String row, String after) {
            bookmark = after;
            rows.add(row);
        }

        void clear() {
            rows.clear();
            bookmark = "start";
        }
    }

    static Follower resume(FencegateConnection gate, View view) {
        try {
            var from = Bookmark.parse(view.bookmark()); // "start" while the view is empty
            return gate.follow("stock", from, (record, after) -> view.commit(record.text(), after.toString()));
        } catch (HistoryChangedException changed) {
            view.clear(); // also sets its bookmark to "start"
            return resume(gate, view);
        }
    }

    @Test
    void aViewStartsAgainAfterADeletion(FencegateConnection gate) throws Exception {
        var view = new View();
        try (var held = gate.lock("stock").acquire()) {
            held.write("old".getBytes());
            var follower = resume(gate, view);
            assertEquals("old", view.rows.take());
            follower.close();
            held.delete();
            held.write("new".getBytes());
            follower = resume(gate, view);
            assertEquals("new", view.rows.take());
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
