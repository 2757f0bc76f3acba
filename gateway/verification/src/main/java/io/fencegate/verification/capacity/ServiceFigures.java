package io.fencegate.verification.capacity;

import io.fencegate.verification.harness.ResultLine;
import java.util.concurrent.TimeUnit;

/**
 * What the sequencer's service did with many leases.
 *
 * @param fill commands that asked for the leases
 * @param ticks that ended them, their work counted in lease events
 * @param commands that came meanwhile, their work counted in lease events
 * @param granted leases that were granted
 * @param heapBytes of the heap that they take
 * @param listNs a page of leases while all of them were over and none was ended yet
 * @param snapshotBytes of a snapshot of them
 * @param encodeNs to encode it
 */
record ServiceFigures(
        Stopwatch fill,
        Stopwatch ticks,
        Stopwatch commands,
        long granted,
        long heapBytes,
        long listNs,
        long snapshotBytes,
        long encodeNs) {
    ResultLine line(final Load load) {
        final ResultLine line = new ResultLine()
                .with("leases", load.leases())
                .with("clients", load.clients())
                .with("heapBytesPerLease", heapBytes / load.leases())
                .with("snapshotBytes", snapshotBytes)
                .with("snapshotEncodeMs", TimeUnit.NANOSECONDS.toMillis(encodeNs))
                .with("listCpuMaxUs", TimeUnit.NANOSECONDS.toMicros(listNs));
        fill.appendTo(line, "grant");
        ticks.appendTo(line, "tick");
        commands.appendTo(line, "command");
        return line;
    }
}
