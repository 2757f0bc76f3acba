package io.fencegate.client.takeover;

import io.fencegate.client.fetch.CursorRequest;

/** Runs cursors for a {@link LogReplica}. */
@FunctionalInterface
public interface LogSource {
    /** Starts a cursor. If it follows, the owner of the replica calls {@link LogReplica#poll} when it has records. */
    RecordFeed start(CursorRequest request, boolean isFollowing);
}
