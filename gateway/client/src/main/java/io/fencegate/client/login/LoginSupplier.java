package io.fencegate.client.login;

import io.aeron.security.CredentialsSupplier;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginRefusal;

/**
 * Internal: creates a login handshake for each new connection.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class LoginSupplier {
    private static final int CONSECUTIVE_REFUSALS_MAX = 2;

    private final Login login;
    private final LoginPlace serverKind;
    private LoginExchange exchange;

    /** The exchange in which the server admitted the client without signing, or null. */
    private LoginExchange unsigned;

    private LoginRefusal refusal;
    private int consecutiveRefusals;
    private boolean hasNewRefusal;

    /**
     * Creates a supplier.
     *
     * @param login the credentials
     * @param serverKind the kind of server
     */
    public LoginSupplier(final Login login, final LoginPlace serverKind) {
        this.login = login;
        this.serverKind = serverKind;
    }

    /** {@return a new exchange for the next connection} */
    public CredentialsSupplier next() {
        exchange = new LoginExchange(login, serverKind);
        return exchange;
    }

    /** {@return the result of {@link LoginExchange#acceptsServer} for the newest connection} */
    public boolean acceptsServer() {
        unsigned = exchange.lacksSignature() ? exchange : null;
        return exchange.acceptsServer();
    }

    /** Records a successful login. */
    public void onLetIn() {
        if (exchange != null) {
            exchange.onAccepted();
        }
        refusal = null;
        consecutiveRefusals = 0;
        hasNewRefusal = false;
    }

    /**
     * Records a failed login.
     *
     * @param reason the reason if it was determined locally, otherwise null
     */
    public void onRefused(final LoginRefusal reason) {
        consecutiveRefusals++;
        hasNewRefusal = true;
        unsigned = reason == null && unsigned == exchange ? unsigned : null;
        if (reason != null) {
            refusal = reason;
        } else {
            final LoginRefusal reported = exchange.refusal();
            refusal = reported == null ? LoginRefusal.WRONG_CREDENTIALS : reported;
            if (refusal == LoginRefusal.WRONG_CREDENTIALS) {
                exchange.onRefused();
            }
        }
    }

    /** {@return why the last attempt was refused, or null if it was not} */
    public LoginRefusal refusal() {
        return refusal;
    }

    /** {@return whether the cause of the {@link #refusal()} is that the server did not sign the login} */
    public boolean isUnsigned() {
        return unsigned != null;
    }

    /**
     * Checks for a permanent refusal. That takes two refusals in a row, because a login that is too slow is also
     * refused. It takes longer if the secret may be in a rotation.
     *
     * @return true at most once for each refusal
     */
    public boolean takeHopeless() {
        final boolean isPermanent = hasNewRefusal
                && consecutiveRefusals >= CONSECUTIVE_REFUSALS_MAX
                && refusal != LoginRefusal.SESSION_LIMIT
                && !login.secrets().toleratesRefusal(serverKind, System.nanoTime());
        hasNewRefusal = false;
        return isPermanent;
    }

    /** {@return the principal's name; empty if anonymous} */
    public String name() {
        return login.principal().name();
    }
}
