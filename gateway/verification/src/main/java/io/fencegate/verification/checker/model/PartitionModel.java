package io.fencegate.verification.checker.model;

import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.core.grant.Partition;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the journal of one partition must contain. Thread-safe. */
public final class PartitionModel {
    /** The number of partitions. */
    public static final int COUNT = 2;

    /** The number of resources in each partition that get records and are not kept. */
    public static final int RESOURCES = 5;

    /** The number of permits of each partition's semaphore. */
    public static final int PERMITS = 2;

    private final int index;
    private final String semaphore;
    private final List<ResourceModel> slots;
    private final List<ResourceModel> resources;
    private final LogModel ledger;
    private final LogModel archive;
    private final LogModel quietLedger;
    private final LogModel queue;
    private volatile long trimmedBefore = 1;

    /** Creates the model of an empty partition. */
    public PartitionModel(final int index) {
        this.index = index;
        resources = names("order-").limit(RESOURCES).map(ResourceModel::new).toList();
        semaphore = names("workers-")
                .filter(name ->
                        Stream.concat(slotNames(name), auxiliaryNames(name)).allMatch(this::isOwn))
                .findFirst()
                .orElseThrow();
        slots = slotNames(semaphore).map(ResourceModel::new).toList();
        ledger = new LogModel(names("ledger-").findFirst().orElseThrow());
        archive = new LogModel(names("archive-").findFirst().orElseThrow());
        quietLedger = new LogModel(names("quiet-ledger-").findFirst().orElseThrow());
        queue = new LogModel(names("queue-").findFirst().orElseThrow());
    }

    /** Returns an endless series of names that belong to this partition. */
    public Stream<String> names(final String prefix) {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> prefix + number)
                .filter(this::isOwn);
    }

    private boolean isOwn(final String name) {
        return Partition.indexOf(name, COUNT) == index;
    }

    /** A slot has a second claim while its previous holder still has the first. */
    private static Stream<String> auxiliaryNames(final String semaphore) {
        return Stream.concat(
                Stream.of(semaphore + "/queue", semaphore + "/permits"),
                IntStream.range(0, 2 * PERMITS)
                        .mapToObj(index ->
                                new SemaphoreNames(semaphore, PERMITS).claim(index % PERMITS, index / PERMITS)));
    }

    private static Stream<String> slotNames(final String semaphore) {
        return IntStream.range(0, PERMITS).mapToObj(slot -> semaphore + "/" + slot);
    }

    /** Returns the partition's number. */
    public int index() {
        return index;
    }

    /** Returns the resources that get records and are not kept. */
    public List<ResourceModel> resources() {
        return resources;
    }

    /** Returns the name of a semaphore whose locks all belong to this partition. */
    public String semaphore() {
        return semaphore;
    }

    /** Returns the semaphore's slots. */
    public List<ResourceModel> slots() {
        return slots;
    }

    /** Returns {@link #resources()} and {@link #slots()}. */
    public List<ResourceModel> notKept() {
        return Stream.concat(resources.stream(), slots.stream()).toList();
    }

    /** Returns the kept resource that is taken over, and trimmed by snapshots. */
    public LogModel ledger() {
        return ledger;
    }

    /** Returns the kept resource that its holders trim by hand. */
    public LogModel archive() {
        return archive;
    }

    /** Returns a resource like the ledger that is unchanged for most of the time. */
    public LogModel quietLedger() {
        return quietLedger;
    }

    /** Returns the quiet resource that is marked as kept long before its first record. */
    public LogModel queue() {
        return queue;
    }

    /** Returns the kept resources. */
    public List<LogModel> logs() {
        return List.of(ledger, archive, quietLedger, queue);
    }

    /** Returns the highest acknowledged position, or 0. */
    public long positionLast() {
        return Math.max(
                logs().stream().mapToLong(LogModel::positionLast).max().orElseThrow(),
                notKept().stream().mapToLong(ResourceModel::positionLast).max().orElseThrow());
    }

    /** Returns the position before which retention was allowed to remove records. */
    public long trimmedBefore() {
        return trimmedBefore;
    }

    /** Allows retention to remove the records before a position. */
    public synchronized void allowTrim(final long position) {
        trimmedBefore = Math.max(trimmedBefore, position);
    }

    /** Goes back to the contents of a backup. */
    public synchronized void restore(final long positionFirst, final long positionLast) {
        trimmedBefore = positionFirst;
        notKept().forEach(resource -> resource.truncate(positionLast));
        logs().forEach(log -> log.truncate(positionLast));
    }
}
