package io.fencegate.client.gateway;

import io.fencegate.verification.fuzz.Listener;
import org.agrona.concurrent.UnsafeBuffer;

/** What a gateway answers. */
public final class ResponseFuzz {
    private ResponseFuzz() {}

    /** Called by Jazzer. @param bytes any message */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final Listener listener = new Listener();
        new ResponseDecoder(listener.as(GatewayResponseHandler.class))
                .onFragment(new UnsafeBuffer(bytes), 0, bytes.length, null);
        listener.mustHaveHeardOnce();
    }
}
