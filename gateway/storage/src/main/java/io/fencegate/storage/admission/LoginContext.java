package io.fencegate.storage.admission;

import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.Credentials;
import io.fencegate.core.login.LoginHello;
import io.fencegate.storage.eventloop.GatewayCounters;
import io.fencegate.storage.trunk.StreamLogins;
import io.fencegate.storage.trunk.TrunkStream;
import java.security.SecureRandom;

/**
 * What all logins share: the credentials, the source of nonces, and the refusal counters.
 *
 * <p>Thread-safe, except for {@link #onNoRoom()}: the agent that serves a trunk logs in its streams.
 */
public final class LoginContext implements StreamLogins {
    private final SecureRandom random = new SecureRandom();
    private final Credentials credentials;
    private final GatewayCounters counters;

    /** If {@code credentials} has no principal, every client is admitted without a login. */
    public LoginContext(final Credentials credentials, final GatewayCounters counters) {
        this.credentials = credentials;
        this.counters = counters;
    }

    /** Returns whether clients must log in, which does not change while a gateway runs. */
    boolean isRequired() {
        return !credentials.book().isEmpty();
    }

    @Override
    public StreamLogins.Attempt start(final TrunkStream stream) {
        return isRequired() ? new LoginAdapter(this, stream) : null;
    }

    @Override
    public Credentials credentials() {
        return credentials;
    }

    byte[] nonce() {
        final byte[] nonce = new byte[LoginHello.NONCE_LENGTH];
        random.nextBytes(nonce);
        return nonce;
    }

    /** Counts a client that was rejected because no slot was free. */
    void onNoRoom() {
        counters.countClientRefused(Verdict.SESSION_LIMIT);
    }

    void onRefused(final Verdict verdict) {
        counters.countLoginRefused(verdict);
    }

    void onFailed(final Verdict verdict, final Principal claimed, final String address) {
        counters.logLoginFailed(verdict, claimed, address);
    }
}
