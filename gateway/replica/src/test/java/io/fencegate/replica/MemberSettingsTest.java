package io.fencegate.replica;

import static io.fencegate.replica.Writes.grant;
import static io.fencegate.replica.Writes.numbers;
import static io.fencegate.replica.Writes.payload;
import static io.fencegate.replica.Writes.writeNumbers;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.RefusedException;
import io.fencegate.core.access.Principal;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.storage.GatewayConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Login, seal keys, retention and the disk reserve work on members as on a single gateway. */
@Tag("system")
class MemberSettingsTest {
    private static final SealKey OLD_KEY = SealKey.parse("0123456789abcdef0123456789abcdef");
    private static final SealKey NEW_KEY = SealKey.parse("fedcba9876543210fedcba9876543210");
    private static final String SECRET = "twelve or more bytes";
    private static final int SEGMENT_LENGTH = 1 << 20;

    @TempDir
    Path directory;

    private GatewayTestCluster cluster;
    private volatile List<SealKey> keys = List.of(OLD_KEY);

    @AfterEach
    void stopCluster() {
        CloseHelper.close(cluster);
    }

    @Test
    void aNewLeaderRequiresTheLoginAndKnowsTheRotatedKey() {
        final byte[] secret = SECRET.getBytes(StandardCharsets.US_ASCII);
        final CredentialBook book = CredentialBook.NONE.with(
                new Principal("worker"),
                LoginVerifier.of(secret, new byte[LoginVerifier.SALT_LENGTH], LoginVerifier.ITERATIONS_MIN));
        start(config -> config.withGateway(withKeys(config.gateway()).withCredentials(book)));
        final ClientConfig worker = cluster.client(1).withCredentials("worker", SECRET);
        try (FencegateClient client = FencegateClient.connect(worker)) {
            final FencedWriter writer = client.open(sealed("orders", OLD_KEY));
            writer.write(payload(1, 8));
            assertEquals(Verdict.BAD_SEAL, refusalOf(() -> client.open(sealed("stock", NEW_KEY))));

            keys = List.of(OLD_KEY, NEW_KEY);
            final int leader = cluster.leader();
            cluster.stop(leader);
            writer.write(payload(2, 8));
            cluster.await("the new key", () -> refusalOf(() -> client.open(sealed("stock", NEW_KEY))) == null);
            assertEquals(Verdict.LOGIN_REQUIRED, refusalOf(() -> read(cluster.client(2))));
            final ClientConfig guessing = worker.withCredentials("worker", "not the secret");
            assertEquals(Verdict.WRONG_CREDENTIALS, refusalOf(() -> read(guessing)));
            cluster.start(leader);
        }
        assertEquals(numbers(2), cluster.finish());
    }

    @Test
    @Tag("full")
    void aWipedMemberCopiesAJournalThatRetentionHasTrimmed() {
        start(config -> withJournal(
                config, config.gateway().journal().withRetained(2L * SEGMENT_LENGTH, JournalConfig.RETAINED_NS_ALL)));
        final int writes = 8 * SEGMENT_LENGTH / 4096;
        try (FencegateClient client = FencegateClient.connect(cluster.client(1))) {
            final FencedWriter writer = client.open(grant("orders", 1));
            writeNumbers(writer, 1, writes, 4096);
            cluster.await(
                    "retention",
                    () -> IntStream.range(0, GatewayTestCluster.MEMBERS).allMatch(cluster::isTrimmed));
            final int wiped = cluster.leader();
            cluster.wipe(wiped);
            cluster.start(wiped);
            final long position = writer.write(payload("last", 8)).position();
            cluster.await("the copy", () -> cluster.member(wiped).position() == position);
            assertArrayEquals(payload("last", 8), client.read("orders").payload());

            cluster.stopAll();
            assertTrue(cluster.isTrimmed(wiped));
            assertEquals(
                    position, JournalVerifier.verify(cluster.journal(wiped)).positionLast());
        }
    }

    @Test
    void writesAreRefusedOnlyWhenAMajorityIsLowOnSpace() {
        // A member is low below its reserve, and its journal stops at half of that.
        final long reserve = directory.toFile().getUsableSpace() / 2 * 3;
        final boolean[] areLow = {true, false, false};
        start(config -> withJournal(
                config,
                new JournalConfig(
                        directory, SEGMENT_LENGTH, areLow[config.node().memberId()] ? reserve : 0, 64 << 10)));
        try (FencegateClient client = FencegateClient.connect(cluster.client(1))) {
            final FencedWriter writer = client.open(grant("orders", 1));
            writeNumbers(writer, 1, 100, 8);

            cluster.stop(1);
            areLow[1] = true;
            cluster.start(1);
            cluster.await("a refusal", () -> refusalOf(() -> writer.write(payload("more", 8))) == Verdict.STORAGE_FULL);
            try (FencegateClient next = FencegateClient.connect(cluster.client(2))) {
                next.open(grant("orders", 2));
                assertEquals(Verdict.STALE_TOKEN, refusalOf(() -> writer.write(payload("late", 8))));
            }
        }
        assertEquals(numbers(100), cluster.finish().subList(0, 100));
    }

    private void start(final UnaryOperator<MemberConfig> settings) {
        cluster = new GatewayTestCluster(directory, settings);
        cluster.startAll();
    }

    private GatewayConfig withKeys(final GatewayConfig config) {
        return with(config, config.journal(), () -> keys);
    }

    private static MemberConfig withJournal(final MemberConfig config, final JournalConfig journal) {
        return config.withGateway(
                with(config.gateway(), journal, config.gateway().keys()));
    }

    private static GatewayConfig with(
            final GatewayConfig config, final JournalConfig journal, final SealKey.Source source) {
        return new GatewayConfig(
                config.aeronDirectory(),
                config.endpoints(),
                journal,
                config.durability(),
                config.fences(),
                config.sessions(),
                config.threading(),
                source,
                config.credentials(),
                GatewayScope.DEFAULT);
    }

    private static Grant sealed(final String resource, final SealKey key) {
        final Grant grant = grant(resource, 1);
        final UnsafeBuffer name = new UnsafeBuffer(resource.getBytes(StandardCharsets.US_ASCII));
        final long seal = Sealer.of(key).seal(grant.token(), grant.clientId(), name, 0, name.capacity());
        return new Grant(resource, grant.token(), grant.clientId(), grant.ttlMs(), seal);
    }

    private static void read(final ClientConfig config) {
        try (FencegateClient client = FencegateClient.connect(config)) {
            client.read("orders");
        }
    }

    /** Returns null if the call succeeds. */
    private static Verdict refusalOf(final Runnable call) {
        try {
            call.run();
            return null;
        } catch (final RefusedException refused) {
            return refused.verdict();
        }
    }
}
