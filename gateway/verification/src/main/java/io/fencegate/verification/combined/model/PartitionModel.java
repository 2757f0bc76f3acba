package io.fencegate.verification.combined.model;

import io.fencegate.core.grant.Partition;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the journal of one partition must contain. Thread-safe. */
public final class PartitionModel {
    /** The number of partitions. */
    public static final int COUNT = 2;

    /** The number of resources with records in each partition. */
    public static final int RESOURCES = 5;

    private final int index;
    private final List<ResourceModel> resources;
    private volatile long trimmedBefore = 1;

    /** Creates the model of an empty partition. */
    public PartitionModel(final int index) {
        this.index = index;
        resources = names("order-").limit(RESOURCES).map(ResourceModel::new).toList();
    }

    /** Returns an endless series of names that belong to this partition. */
    public Stream<String> names(final String prefix) {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> prefix + number)
                .filter(name -> Partition.indexOf(name, COUNT) == index);
    }

    /** Returns the partition's number. */
    public int index() {
        return index;
    }

    /** Returns the resources that get records. */
    public List<ResourceModel> resources() {
        return resources;
    }

    /** Returns the highest acknowledged position, or 0. */
    public long positionLast() {
        return resources.stream().mapToLong(ResourceModel::positionLast).max().orElseThrow();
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
        resources.forEach(resource -> resource.truncate(positionLast));
    }
}
