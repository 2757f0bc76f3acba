package io.fencegate.client.replay;

import io.fencegate.verification.fuzz.Listener;
import org.agrona.concurrent.UnsafeBuffer;

/** What a gateway says when it replays. */
public final class ReplayResponseFuzz {
    private ReplayResponseFuzz() {}

    /** Called by Jazzer. @param bytes any message */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final Listener listener = new Listener();
        final ReplayResponseHandler answers = listener.as(ReplayResponseHandler.class);
        new ReplayAdapter(answers, verdict -> answers.onEnded(verdict, 0))
                .onFragment(new UnsafeBuffer(bytes), 0, bytes.length, null);
        listener.mustHaveHeardOnce();
    }
}
