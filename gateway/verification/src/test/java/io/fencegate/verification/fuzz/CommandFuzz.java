package io.fencegate.verification.fuzz;

import io.fencegate.codecs.WireLimits;
import io.fencegate.sequencer.ingress.IngressAdapter;
import io.fencegate.sequencer.ingress.LeaseCommandHandler;
import org.agrona.concurrent.UnsafeBuffer;

/** What clients send to a sequencer. */
public final class CommandFuzz {
    private CommandFuzz() {}

    /** Called by Jazzer. @param bytes any message */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final Listener listener = new Listener();
        new IngressAdapter(listener.as(LeaseCommandHandler.class), () -> WireLimits.COMMAND_VERSION)
                .onMessage(new UnsafeBuffer(bytes), 0, bytes.length);
        listener.mustHaveHeardOnce();
    }
}
