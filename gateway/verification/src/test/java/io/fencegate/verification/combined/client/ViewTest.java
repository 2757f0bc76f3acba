package io.fencegate.verification.combined.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.CommandException;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.core.grant.Partition;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.checker.model.ResourceModel;
import io.fencegate.verification.checker.model.StoredRecord;
import io.fencegate.verification.harness.Coverage;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;

/** How a view judges a refusal after a restore, while the gateway of the other partition does not respond. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
class ViewTest {
    private static final byte[] SEEN = {1};
    private static final byte[] OTHER = {2};

    private final Coverage<Count> counts = new Coverage<>(Count.class);
    private DatagramSocket otherPartition;
    private FencegateConnection connection;
    private HeldLock held;
    private View view;

    @BeforeEach
    void readTwoRecords(final EmbeddedFencegate kit, final TestInfo test) throws IOException, InterruptedException {
        otherPartition = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        connection = FencegateConnection.connect(kit.udpUrl() + ";127.0.0.1:" + otherPartition.getLocalPort());
        final ResourceModel model = new ResourceModel(nameInFirstPartition(test));
        held = connection.mutex(model.name()).acquire();
        for (final byte[] payload : new byte[][] {OTHER, SEEN}) {
            model.add(held.token(), StoredRecord.contentOf(payload))
                    .onAcknowledged(held.write(payload).position());
        }
        view = new View(model, View.Mode.POLL_BOOKMARK, counts);
        view.open(connection);
        assertTrue(view.poll());
    }

    private static String nameInFirstPartition(final TestInfo test) {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> test.getTestMethod().orElseThrow().getName() + number)
                .filter(name -> Partition.indexOf(name, PartitionModel.COUNT) == 0)
                .findFirst()
                .orElseThrow();
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(view, held, connection, otherPartition);
    }

    @Test
    void aTrimOfTheLastRecordExplainsTheRefusal() {
        replaceHistory(3);
        held.trim(2);

        assertFalse(view.poll());
        assertEquals(1, counts.count(Count.HISTORY_CHANGES));
    }

    @Test
    void aTrimOfEarlierRecordsDoesNot() {
        replaceHistory(3);
        held.trim(1);

        assertViolation();
    }

    @Test
    void norDoesAResourceThatEndsBeforeTheLastRecord() {
        replaceHistory(0);

        assertViolation();
    }

    /** To the view, a deletion of which its model knows nothing looks like a restored journal. */
    private void replaceHistory(final int records) {
        held.delete();
        for (int i = 0; i < records; i++) {
            held.write(OTHER);
        }
        view.open(connection);
    }

    private void assertViolation() {
        final String message = assertThrows(CommandException.class, view::poll).getMessage();
        assertTrue(message.contains("has missed nothing, but was refused"), message);
    }
}
