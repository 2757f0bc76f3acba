package io.fencegate.verification.harness.load;

import io.fencegate.client.WriteListener;
import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;

/** Follows the writes of a {@link WriteTracker}: each is reported when it is made, and again with its outcome. */
public interface WriteObserver extends WriteListener {
    /** Ignores everything. */
    WriteObserver NONE = new WriteObserver() {};

    /** Called for a write that was handed to the client at {@code calledNs}. The payload is borrowed. */
    default void onCalled(final long calledNs, final long sequence, final DirectBuffer payload, final int length) {}

    /** Called for a deletion, whose outcome is reported like that of a write. */
    default void onDeletionCalled(final long calledNs, final long sequence) {}

    @Override
    default void onAccepted(final long sequence, final Verdict verdict, final long generation, final long position) {}

    @Override
    default void onRefused(
            final long sequence,
            final Verdict verdict,
            final long fenceToken,
            final long fenceClientId,
            final long sequenceExpected) {}

    @Override
    default void onInDoubt(
            final long sequence, final Verdict verdict, final long fenceToken, final long fenceClientId) {}

    @Override
    default void onTimedOut(final long sequence) {}
}
