package io.fencegate.benchmarks.local;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.client.WriteListener;
import io.fencegate.core.grant.Verdict;

/** A listener for which every write that is not accepted invalidates the measurement. Client thread. */
public interface StrictListener extends WriteListener {
    @Override
    default void onRefused(
            final long sequence,
            final Verdict verdict,
            final long fenceToken,
            final long fenceClientId,
            final long sequenceExpected) {
        throw new WrongResponseException("sequence=" + sequence + " verdict=" + verdict + " fenceToken=" + fenceToken
                + " sequenceExpected=" + sequenceExpected);
    }

    @Override
    default void onInDoubt(
            final long sequence, final Verdict verdict, final long fenceToken, final long fenceClientId) {
        throw new WrongResponseException("sequence=" + sequence + " in doubt, verdict=" + verdict);
    }

    @Override
    default void onTimedOut(final long sequence) {
        throw new WrongResponseException("sequence=" + sequence + " timed out");
    }
}
