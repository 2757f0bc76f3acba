package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Writers that take a lock for each record, so that both Raft logs grow, and the checks of what was acknowledged. */
final class AcknowledgedWrites implements AutoCloseable {
    private static final int WRITERS = 4;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> writers = new ArrayList<>();
    private final List<Resource> resources = new ArrayList<>();
    private final Resource probe = newResource();
    private final FencegateConnection gate;
    private int checkedResources;
    private long lastToken;

    /** It has the hash of each acknowledged record, by offset. */
    private record Resource(String name, Map<Long, Integer> hashes) {}

    AcknowledgedWrites(final FencegateConnection gate) {
        this.gate = gate;
    }

    /** Starts writers on new resources, and returns a random moment after they have had this many acknowledgements. */
    void start(final Random random, final int lengthMin, final int lengthMax, final int count)
            throws InterruptedException {
        final int target = count() + count;
        for (int i = 0; i < WRITERS; i++) {
            final Resource resource = newResource();
            final Random own = new Random(random.nextLong());
            writers.add(threads.submit(() -> {
                while (!Thread.interrupted()) {
                    final byte[] payload = new byte[own.nextInt(lengthMin, lengthMax + 1)];
                    own.nextBytes(payload);
                    final long offset = gate.mutex(resource.name).write(payload).offset();
                    assertNull(resource.hashes.put(offset, Arrays.hashCode(payload)), "an offset was used twice");
                }
                return null;
            }));
        }
        Await.until("acknowledgements", () -> {
            for (final Future<?> writer : writers) {
                if (writer.isDone()) {
                    writer.get();
                }
            }
            return count() >= target;
        });
        TimeUnit.MICROSECONDS.sleep(random.nextInt(20_000));
    }

    void stop() {
        writers.forEach(writer -> writer.cancel(true));
        writers.clear();
    }

    int count() {
        return resources.stream().mapToInt(resource -> resource.hashes.size()).sum();
    }

    /** Takes a lock, whose token must be above that of the last call, and writes. */
    void checkService() throws InterruptedException {
        try (HeldLock lock = gate.mutex(probe.name).acquire()) {
            assertTrue(lock.token() > lastToken, () -> "the token went back to " + lock.token());
            lastToken = lock.token();
            final byte[] payload = Long.toString(lastToken).getBytes(StandardCharsets.US_ASCII);
            assertEquals(probe.hashes.size(), lock.write(payload).offset());
            probe.hashes.put((long) probe.hashes.size(), Arrays.hashCode(payload));
        }
    }

    /** Reads the resources that were written since the last call. */
    void checkNew() {
        resources.subList(checkedResources, resources.size()).forEach(this::check);
        checkedResources = resources.size();
    }

    void checkAll() {
        resources.forEach(this::check);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        Await.until("the writers' end", threads::isTerminated);
    }

    private Resource newResource() {
        final Resource resource = new Resource("resource-" + resources.size(), new ConcurrentHashMap<>());
        resources.add(resource);
        return resource;
    }

    private void check(final Resource resource) {
        final Map<Long, Integer> acknowledged = Map.copyOf(resource.hashes);
        final Map<Long, Integer> stored = new HashMap<>();
        gate.read(resource.name, 0, record -> stored.put(record.offset(), Arrays.hashCode(record.payload())));
        stored.keySet().retainAll(acknowledged.keySet());
        assertEquals(acknowledged, stored, resource.name);
    }
}
