package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.T1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.Partition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which names a list may show, and when it must be refused. */
class ListWireTest {
    @TempDir
    Path directory;

    private WireFixture fixture;

    @BeforeEach
    void start() throws IOException {
        fixture = new WireFixture(directory);
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void aListStaysWithinThePrefixOfItsLogin() {
        fixture.credentials = WireLogin.BOOK;
        fixture.launch();
        try (WireClient writer = fixture.ipc(ALICE);
                FetchClient alice = loggedIn("alice");
                FetchClient bob = loggedIn("bob")) {
            WireLogin.of(writer, "alice", "alice");
            writer.hello();
            final List<String> names = List.of("bills/1", "orders", "orders/1", "orders/2", "orders0");
            for (int handle = 0; handle < names.size(); handle++) {
                writer.open(names.get(handle), T1);
                writer.write(handle, T1, 1, "x");
            }
            assertEquals("FOUND [bills/1 0..1 1B, orders 0..1 1B] more", alice.list("", "", 2));

            final String both = "FOUND [orders/1 0..1 1B, orders/2 0..1 1B]";
            assertEquals(both, bob.list("", "", 10));
            assertEquals(both, bob.list("", "", 2), "hidden names do not count as more");
            assertEquals(both, bob.list("ord", "bills/1", 10));
            assertEquals("FOUND [orders/1 0..1 1B] more", bob.list("orders/", "", 1));
            assertEquals("FOUND [orders/2 0..1 1B]", bob.list("", "orders/1", 10));
            assertEquals("FOUND [orders/2 0..1 1B]", bob.list("orders/2", "", 10));
            assertEquals("FOUND []", bob.list("", "orders/2", 10));
            assertEquals("NOT_ALLOWED []", bob.list("bills/", "", 10));
            assertEquals("NOT_ALLOWED []", bob.list("orders0", "", 10));
            assertEquals("NOT_ALLOWED 0..0", bob.fetch("orders", 0));
        }
    }

    @Test
    void aPartitionRefusesAClientThatTakesItForAnother() {
        fixture.scope = new GatewayScope(GatewayScope.DEFAULT.issuer(), new Partition(0, 2));
        fixture.launch();
        try (FetchClient reader = new FetchClient(fixture.replaying(false))) {
            for (final Partition wrong : List.of(Partition.WHOLE, new Partition(1, 2), new Partition(0, 3))) {
                reader.partition = wrong;
                assertEquals("WRONG_PARTITION []", reader.list("", "", 10), wrong.toString());
            }
            reader.partition = new Partition(0, 2);
            assertEquals("FOUND []", reader.list("", "", 10));
        }
    }

    @Test
    void anUnpartitionedGatewayListsForAnyPartitionAsItServesAnyName() {
        fixture.launch();
        try (FetchClient reader = new FetchClient(fixture.replaying(false))) {
            reader.partition = new Partition(1, 2);
            assertEquals("FOUND []", reader.list("", "", 10));
        }
    }

    private FetchClient loggedIn(final String name) {
        final WireClient client = fixture.replaying(false);
        assertEquals("LoginAccepted ACCEPTED", WireLogin.of(client, name, name));
        return new FetchClient(client);
    }
}
