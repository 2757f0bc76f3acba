package io.fencegate.transport.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.TestPorts;
import io.fencegate.transport.link.Sealing.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A link serves only peers with a live key, and does without TLS only until the cluster is sealed. */
final class LinkTest {
    private static final String PURPOSE = "test";
    private static final int TIMEOUT_MS = 30_000;

    private final List<AutoCloseable> opened = new CopyOnWriteArrayList<>();
    private final List<String> served = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(opened);
    }

    @ParameterizedTest
    @CsvSource({"old, old", "old new, old", "new, old new", "old new, old new"})
    void oneKeyInCommonIsEnough(final String ofServer, final String ofClient) throws IOException {
        final Link link = connect(new Host(State.SEALED, ofClient), serve(new Host(State.SEALED, ofServer)));

        assertTrue(link.isSealed());
        assertEquals("hello", echo(link));
    }

    @ParameterizedTest
    @EnumSource(names = {"HELD", "PENDING", "ASSUMED", "SEALED"})
    void anotherKeyIsRefusedInEveryState(final State state) throws IOException {
        final InetSocketAddress server = serve(new Host(state, "own"));

        assertThrows(WrongKeyException.class, () -> connect(new Host(state, "other"), server));
        assertEquals(List.of(), served);
    }

    @Test
    void aKeyServesOnlyThePurposesThatThePortOffers() throws IOException {
        final InetSocketAddress server = serve(new Host(State.SEALED, "own"));

        try (Link link = new Link(new Host(State.SEALED, "own"))) {
            assertThrows(WrongKeyException.class, () -> link.connect(server, "another", TIMEOUT_MS, TIMEOUT_MS));
        }
    }

    @Test
    void aKeyThatIsRetiredEndsTheLinksThatUseIt() throws IOException {
        final Host host = new Host(State.SEALED, "old new");
        final Link link = connect(new Host(State.SEALED, "old"), serve(host));
        assertEquals("hello", echo(link));

        host.names = "new";

        assertThrows(IOException.class, () -> echo(link));
    }

    @ParameterizedTest
    @EnumSource(names = {"HELD", "PENDING"})
    void untilItIsSealedAHostTalksToPeersWithoutTls(final State state) throws IOException {
        final Host host = new Host(state, "own");

        assertEquals("hello", echo(connect(host, serve(Sealing.NONE))));
        assertEquals("hello", echo(connect(Sealing.NONE, serve(host))));
        assertTrue(connect(host, serve(host)).isSealed());
    }

    @ParameterizedTest
    @EnumSource(names = {"ASSUMED", "SEALED"})
    void aSealedHostBelievesNoPeerThatSeemsOld(final State state) throws IOException {
        final Host host = new Host(state, "own");
        final InetSocketAddress old = serve(Sealing.NONE);
        final Link ofOld = connect(Sealing.NONE, serve(host));

        assertThrows(UnsealedPeerException.class, () -> connect(host, old));
        assertThrows(IOException.class, () -> echo(ofOld));
        assertEquals(List.of(), served);
    }

    @Test
    void sealingEndsTheLinksWithoutTls() throws IOException {
        final Host host = new Host(State.PENDING, "own");
        final Link link = connect(Sealing.NONE, serve(host));
        assertEquals("hello", echo(link));

        host.seal();

        assertThrows(IOException.class, () -> echo(link));
    }

    @ParameterizedTest
    @CsvSource({"SEALED, SEALED", "ASSUMED, HELD", "PENDING, HELD"})
    void onlyAPeerThatIsSealedForGoodSealsAnother(final State peer, final State expected) throws IOException {
        final Host client = new Host(State.HELD, "own");
        final Host server = new Host(State.HELD, "own");

        connect(client, serve(new Host(peer, "own"))).followPeersSealing();
        echo(connect(new Host(peer, "own"), serve(server)));

        assertEquals(expected, client.state());
        assertEquals(expected, server.state());
    }

    @Test
    void aPeerWithAnotherKeySealsNobody() throws IOException {
        final Host host = new Host(State.PENDING, "own");
        final InetSocketAddress foreign = serve(new Host(State.SEALED, "other"));

        assertThrows(WrongKeyException.class, () -> connect(host, foreign));
        assertFalse(host.isSealed());
    }

    @Test
    void aProofIsBoundToItsTlsSession() throws IOException {
        final Host host = new Host(State.SEALED, "own");
        final InetSocketAddress server = serve(host);
        final ServerSocket middle = keep(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        Thread.ofVirtual().start(() -> relayBetweenSessions(middle, server));

        assertThrows(WrongKeyException.class, () -> connect(host, (InetSocketAddress) middle.getLocalSocketAddress()));
        assertEquals(List.of(), served);
    }

    /** Ends TLS on both sides, and passes on what is inside. */
    private void relayBetweenSessions(final ServerSocket middle, final InetSocketAddress server) {
        try {
            final Socket accepted = keep(middle.accept());
            final Socket client = AnonymousTls.accept(
                    accepted, (byte) accepted.getInputStream().read());
            final Socket upstream = AnonymousTls.connect(keep(new Socket(server.getAddress(), server.getPort())));
            Thread.ofVirtual().start(() -> pass(client, upstream));
            pass(upstream, client);
        } catch (final IOException ended) {
            // The test fails if that was too early.
        }
    }

    private static void pass(final Socket from, final Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (final IOException ended) {
            // One side has closed.
        }
    }

    private InetSocketAddress serve(final Sealing sealing) throws IOException {
        final InetSocketAddress address = new InetSocketAddress("127.0.0.1", TestPorts.free());
        keep(new LinkServer(address, "link-test", sealing, Set.of(PURPOSE), link -> {
            while (true) {
                final String text = link.in().readUTF();
                link.requireCurrent();
                link.followPeersSealing();
                served.add(text);
                link.out().writeUTF(text);
                link.out().flush();
            }
        }));
        return address;
    }

    private Link connect(final Sealing sealing, final InetSocketAddress server) throws IOException {
        final Link link = keep(new Link(sealing));
        link.connect(server, PURPOSE, TIMEOUT_MS, TIMEOUT_MS);
        return link;
    }

    private static String echo(final Link link) throws IOException {
        link.out().writeUTF("hello");
        link.out().flush();
        return link.in().readUTF();
    }

    private <T extends AutoCloseable> T keep(final T resource) {
        opened.add(resource);
        return resource;
    }

    /** Has a key for each of some names, which spaces separate. */
    private static final class Host implements Sealing {
        private volatile State state;
        private volatile String names;

        Host(final State state, final String names) {
            this.state = state;
            this.names = names;
        }

        @Override
        public List<SecretKey> keys(final String purpose) {
            final List<SecretKey> keys = new ArrayList<>();
            for (final String name : names.split(" ")) {
                keys.add(new SecretKeySpec((name + purpose).getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            }
            return keys;
        }

        @Override
        public State state() {
            return state;
        }

        @Override
        public void seal() {
            state = State.SEALED;
        }
    }
}
