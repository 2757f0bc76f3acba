package io.fencegate.storage.replay;

import io.fencegate.core.grant.ResourceName;
import org.agrona.concurrent.UnsafeBuffer;

/** What clients send to a gateway that shall replay. */
public final class ReplayRequestFuzz {
    private ReplayRequestFuzz() {}

    /** Called by Jazzer. @param bytes any message */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final ReplayRequest request =
                ReplayRequest.decode(new RequestHeader().wrap(new UnsafeBuffer(bytes), 0, bytes.length));
        if (request != null
                && !ResourceName.isValid(request.name(), 0, request.name().capacity())) {
            throw new AssertionError("nameLength=" + request.name().capacity());
        }
    }
}
