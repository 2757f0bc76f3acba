package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.driver.client.ClientNameResolver;
import io.fencegate.transport.driver.server.MemberNameResolver;
import io.fencegate.transport.driver.server.MemberSendEndpoint;
import io.fencegate.transport.net.HostAddresses;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A publication follows its name although the old address still responds, as when two containers swap addresses. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs a second loopback address")
class MovedNameTest {
    private static final int STREAM_ID = 1;

    private volatile String address = "127.0.0.1";
    private final HostAddresses addresses =
            new HostAddresses(host -> InetAddress.getAllByName(address), 20, message -> {});

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ofAMember(final boolean isLog) {
        final MemberNameResolver names =
                new MemberNameResolver(List.of("peer"), "localhost", InetAddress.getLoopbackAddress(), addresses);
        assertFollows(MediaDriver.launch(MemberSendEndpoint.install(context()).nameResolver(names)), isLog);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplacedMemberGetsNothingThatIsSentAfterTheChange(final boolean isLog) {
        final AtomicReference<Map<String, String>> routes = new AtomicReference<>(Map.of());
        final MemberNameResolver names = new MemberNameResolver(
                        List.of(), "localhost", InetAddress.getLoopbackAddress(), addresses)
                .withRoutes(routes::get);
        final MediaDriver.Context context = MemberSendEndpoint.install(context())
                .reResolutionCheckIntervalNs(TimeUnit.HOURS.toNanos(1))
                .nameResolver(names);
        try (MediaDriver driver = MediaDriver.launch(context);
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            final Subscription before = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM_ID);
            final Subscription after = aeron.addSubscription("aeron:udp?endpoint=127.0.0.2:0", STREAM_ID);
            routes.set(Map.of("alias:1", Await.value(before::resolvedEndpoint, () -> "no port")));
            final String channel = "aeron:udp?endpoint=alias:1";
            final Publication publication =
                    aeron.addExclusivePublication(isLog ? "aeron:udp?control-mode=manual" : channel, STREAM_ID);
            if (isLog) {
                publication.addDestination(channel);
            }
            awaitMessage(publication, before);
            final long sentBefore = publication.position();

            routes.set(Map.of("alias:1", Await.value(after::resolvedEndpoint, () -> "no port")));
            awaitMessage(publication, after);

            before.poll((buffer, offset, length, header) -> {}, Integer.MAX_VALUE);
            assertTrue(before.imageAtIndex(0).position() <= sentBefore);
        }
    }

    @Test
    void ofAClient() {
        assertFollows(EmbeddedDriver.launch(context().nameResolver(new ClientNameResolver(addresses))), false);
    }

    private MediaDriver.Context context() {
        return new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("driver").toString())
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))
                .reResolutionCheckIntervalNs(TimeUnit.MILLISECONDS.toNanos(20))
                .publicationTermBufferLength(64 * 1024)
                .dirDeleteOnShutdown(true);
    }

    private void assertFollows(final MediaDriver driver, final boolean hasDestinations) {
        try (driver;
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            final Subscription before = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM_ID);
            final String port =
                    Await.value(before::resolvedEndpoint, () -> "no port").split(":")[1];
            final Subscription after = aeron.addSubscription("aeron:udp?endpoint=127.0.0.2:" + port, STREAM_ID);
            final String channel = "aeron:udp?endpoint=peer:" + port;
            Await.until(() -> addresses.resolve("peer") != null);
            final Publication publication = aeron.addExclusivePublication(
                    hasDestinations ? "aeron:udp?control-mode=manual" : channel, STREAM_ID);
            if (hasDestinations) {
                publication.addDestination(channel);
            }
            awaitMessage(publication, before);

            address = "127.0.0.2";

            awaitMessage(publication, after);
        }
    }

    private static void awaitMessage(final Publication publication, final Subscription subscription) {
        Await.slowlyUntil(
                () -> publication.offer(new UnsafeBuffer(new byte[1])) > 0
                        && subscription.poll((buffer, offset, length, header) -> {}, 1) > 0,
                () -> "nothing arrives at " + subscription.channel());
    }
}
