package io.fencegate.storage.eventloop;

import io.fencegate.storage.flow.BulkWrites;
import io.fencegate.storage.flow.RequestHandler;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.verification.fuzz.Listener;
import org.agrona.concurrent.UnsafeBuffer;

/** What clients send to a gateway. */
public final class RequestFuzz {
    private RequestFuzz() {}

    /** Called by Jazzer. @param bytes any message */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final Listener listener = new Listener();
        final Session session = new Session(SessionLimits.DEFAULT.withoutPipeline(), 0);
        new RequestDecoder(listener.as(RequestHandler.class), new BulkWrites())
                .onMessage(session, new UnsafeBuffer(bytes), 0, bytes.length, bytes.length);
        listener.mustHaveHeardOnce();
    }
}
