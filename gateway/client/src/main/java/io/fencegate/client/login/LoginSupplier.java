package io.fencegate.client.login;

import io.aeron.security.CredentialsSupplier;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginRefusal;

/**
 * Logs in, as often as there is a new connection.
 *
 * <p>The client's thread.
 */
public final class LoginSupplier {
    private static final int HOPELESS_IN_ROW = 2;

    private final Login login;
    private final LoginPlace place;
    private LoginExchange exchange;
    private LoginRefusal refusal;
    private int refusalsInRow;
    private boolean isNews;

    /**
     * Logs in so.
     *
     * @param login as whom
     * @param place where
     */
    public LoginSupplier(final Login login, final LoginPlace place) {
        this.login = login;
        this.place = place;
    }

    /** The next connection's exchange. @return what Aeron asks */
    public CredentialsSupplier next() {
        exchange = new LoginExchange(login, place);
        return exchange;
    }

    /** Whether the newest connection may be used. @return see {@link LoginExchange#acceptsServer} */
    public boolean acceptsServer() {
        return exchange.acceptsServer();
    }

    /** The client was let in. */
    public void onLetIn() {
        refusal = null;
        refusalsInRow = 0;
        isNews = false;
    }

    /** The client was not let in. @param reason where it is known without the sequencer's word, else null */
    public void onRefused(final LoginRefusal reason) {
        refusalsInRow++;
        isNews = true;
        if (reason != null) {
            refusal = reason;
        } else {
            final LoginRefusal told = exchange.refusal();
            refusal = told == null ? LoginRefusal.WRONG_CREDENTIALS : told;
        }
    }

    /** Why the last attempt was refused. @return null if it was not */
    public LoginRefusal refusal() {
        return refusal;
    }

    /**
     * Whether this client was refused once more by something that does not pass by itself: twice in a row, since one may be
     * refused for being too slow, too.
     *
     * @return true once for each refusal
     */
    public boolean takeHopeless() {
        final boolean isHopeless = isNews && refusalsInRow >= HOPELESS_IN_ROW && refusal != LoginRefusal.SESSION_LIMIT;
        isNews = false;
        return isHopeless;
    }

    /** Who logs in. @return its name, empty: nobody in particular */
    public String name() {
        return login.principal().name();
    }
}
