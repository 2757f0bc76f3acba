package io.fencegate.assembly.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.storage.Threading;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import net.openhft.affinity.Affinity;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.junit.jupiter.api.Test;

/** Which thread runs where is configuration, and what would starve the machine is refused. */
class ThreadLayoutTest {
    @Test
    void theDefaultsShareAndBackOff() {
        assertSame(Threading.SHARED, ThreadLayout.of(configured(Map.of()), cores(2)));
    }

    @Test
    void fewCoresRefuseALineOfTheirOwn() {
        final Configuration dedicated = configured(Map.of("threads.mode", "dedicated"));

        final String message = messageOf(dedicated, cores(3));

        assertTrue(message.contains("cores=3"), message);
    }

    @Test
    void sharedThreadsNeitherSpinNorArePinned() {
        final Configuration spinning = configured(Map.of("threads.idle", "spin"));
        final Configuration pinned = configured(Map.of("threads.cores", "1"));

        assertThrows(ConfigurationException.class, () -> ThreadLayout.of(spinning, cores(8)));
        assertThrows(ConfigurationException.class, () -> ThreadLayout.of(pinned, cores(8)));
    }

    @Test
    void aCoreThatDoesNotExistIsRefused() {
        final Configuration pinned = configured(Map.of("threads.mode", "dedicated", "threads.cores", "2,8"));

        final String message = messageOf(pinned, cores(8));

        assertTrue(message.contains("not available to this process: core=8"), message);
        assertFalse(Processors.ofMachine().isPinnable().test(1023));
    }

    @Test
    void moreCoresThanThreadsAreRefused() {
        final Configuration pinned =
                configured(Map.of("threads.mode", "dedicated", "threads.cores", "1,1,1,1,1,1,1,1,1,1"));

        final String message = messageOf(pinned, cores(8));

        assertTrue(message.contains("more cores are listed than there are threads"), message);
    }

    @Test
    void noOtherThreadIsPutWhereTheLineSpins() {
        final Configuration spinning =
                configured(Map.of("threads.mode", "dedicated", "threads.idle", "spin", "threads.cores", "2,3,2"));

        final String message = messageOf(spinning, cores(8));

        assertTrue(message.contains("core=2 threads=gate-line,gate-records"), message);
    }

    @Test
    void aLineDoesNotSpinWithoutACore() {
        final String message =
                messageOf(configured(Map.of("threads.mode", "dedicated", "threads.idle", "spin")), cores(8));

        assertTrue(message.contains("thread=gate-line threads.idle=spin threads.cores=;"), message);
    }

    @Test
    void gatewayAndDriverKeepApartWhereTheLineSpins() {
        final Map<String, String> spinning =
                Map.of("threads.mode", "dedicated", "threads.idle", "spin", "threads.cores", "2,3");
        final Map<String, String> colliding = new HashMap<>(spinning);
        colliding.put("driver.cores", "2");
        final Map<String, String> apart = new HashMap<>(spinning);
        apart.put("driver.cores", "3");

        final String message = messageOf(configured(colliding), cores(8));

        assertTrue(message.contains("core=2 threads=gate-line,"), message);
        assertInstanceOf(
                BusySpinIdleStrategy.class,
                ThreadLayout.of(configured(apart), cores(8)).eventLoop().get());
    }

    @Test
    void theDriversCoresNeedNotBeTheGateways() {
        final Configuration apart = configured(Map.of(
                "threads.mode", "dedicated", "threads.idle", "spin", "threads.cores", "2,3", "driver.cores", "5"));

        assertNotSame(Threading.SHARED, ThreadLayout.of(apart, cores(4)));
    }

    @Test
    void isolatedCoresCountWhereThreadsAreGivenThem() {
        final Processors isolated = new Processors(2, core -> core < 2, core -> core < 8);
        final Configuration two = configured(Map.of("threads.mode", "dedicated", "threads.cores", "2,3,3"));
        final Configuration one = configured(Map.of("threads.mode", "dedicated", "threads.cores", "2,0"));

        assertNotSame(Threading.SHARED, ThreadLayout.of(two, isolated));
        assertTrue(messageOf(one, isolated).contains("cores=3"));
    }

    @Test
    void theLineSpinsOnItsCoreAndThreadsWithoutOneRunAnywhere() throws InterruptedException {
        final Configuration pinned =
                configured(Map.of("threads.mode", "dedicated", "threads.idle", "spin", "threads.cores", "0"));

        final Threading threading = ThreadLayout.of(pinned, cores(4));

        assertInstanceOf(BusySpinIdleStrategy.class, threading.eventLoop().get());
        assertEquals(core(0), affinityOf(threading, Threading.EVENT_LOOP));
        assertEquals(Affinity.getAffinity(), affinityOf(threading, "gate-admission"));
    }

    @Test
    void everyThreadOfTheGatewayCanHaveACore() throws InterruptedException {
        final int last = Affinity.getAffinity().length() - 1;
        final String cores = "0" + ("," + last).repeat(Threading.NAMES.size() - 1);

        final Threading threading = ThreadLayout.of(
                configured(Map.of("threads.mode", "dedicated", "threads.cores", cores)), cores(Math.max(4, last + 1)));

        assertEquals(core(0), affinityOf(threading, Threading.EVENT_LOOP));
        for (final String name : Threading.NAMES.subList(1, Threading.NAMES.size())) {
            assertEquals(core(last), affinityOf(threading, name), name);
        }
    }

    private static Processors cores(final int count) {
        return new Processors(count, core -> core < count, core -> core < count);
    }

    private static BitSet core(final int number) {
        final BitSet core = new BitSet();
        core.set(number);
        return core;
    }

    private static BitSet affinityOf(final Threading threading, final String name) throws InterruptedException {
        final AtomicReference<BitSet> affinity = new AtomicReference<>();
        final Thread thread = threading.threads().newThread(() -> affinity.set(Affinity.getAffinity()));
        thread.setName(name);
        thread.start();
        thread.join();
        return affinity.get();
    }

    private static String messageOf(final Configuration configuration, final Processors processors) {
        return assertThrows(ConfigurationException.class, () -> ThreadLayout.of(configuration, processors))
                .getMessage();
    }

    private static Configuration configured(final Map<String, String> values) {
        return Configuration.of(Settings.all(), List.of(new Source("test", values)));
    }
}
