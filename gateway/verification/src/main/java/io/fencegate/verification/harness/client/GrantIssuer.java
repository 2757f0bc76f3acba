package io.fencegate.verification.harness.client;

import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** Seals grants in place of a sequencer, for tests that run only a gateway. Not thread-safe. */
public final class GrantIssuer {
    private static final long TTL_MS = TimeUnit.HOURS.toMillis(1);

    private final Sealer sealer;

    /** Reads the gateway's seal key. */
    public GrantIssuer(final Path keyFile) {
        sealer = Sealer.of(new SealKeyFile(keyFile).live().get(0));
    }

    /** Returns a grant whose token has a serial of term 1. */
    public Grant grant(final String resource, final long serial, final long clientId) {
        final UnsafeBuffer name = new UnsafeBuffer(resource.getBytes(StandardCharsets.UTF_8));
        final long token = Token.of(1, serial);
        return new Grant(resource, token, clientId, TTL_MS, sealer.seal(token, clientId, name, 0, name.capacity()));
    }
}
