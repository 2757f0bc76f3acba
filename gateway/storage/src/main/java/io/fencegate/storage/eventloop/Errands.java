package io.fencegate.storage.eventloop;

/**
 * The cross-thread requests between the event loop and the replay agent.
 *
 * @param inquiry the replay agent's lookups in the fence table
 * @param older the event loop's fetches from older segments
 * @deprecated use {@link ResourceInquiry} and {@link OlderRecords} directly
 */
@Deprecated
public record Errands(ResourceInquiry inquiry, OlderRecords older) {
    /** Allocates both. */
    public Errands() {
        this(new ResourceInquiry(), new OlderRecords());
    }
}
