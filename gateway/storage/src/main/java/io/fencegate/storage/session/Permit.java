package io.fencegate.storage.session;

import io.fencegate.core.access.DataRights;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.RuleSet;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;

/**
 * What a session may do under the current credentials and access rules. A new right applies from the next request. A
 * session that loses a right or its secret must end, because its open resources and waiting reads are not checked again.
 *
 * <p>Thread-safe. Allocates only after the credentials or the rules have changed.
 */
public final class Permit {
    /** For a gateway that requires no login. */
    public static final Permit ANONYMOUS = new Permit(CredentialBook.NONE, Principal.ANONYMOUS, 0);

    private final Credentials credentials;
    private final Principal principal;
    private final long secretId;
    private volatile View view;

    private record View(CredentialBook book, RuleSet rules, DataRights rights, boolean isWithdrawn) {}

    /** The rules of {@code credentials} must be known. */
    public Permit(final Credentials credentials, final Principal principal, final long secretId) {
        this.credentials = credentials;
        this.principal = principal;
        this.secretId = secretId;
        view = viewAfter(null);
    }

    /** Returns the principal that logged in, or {@link Principal#ANONYMOUS}. */
    public Principal principal() {
        return principal;
    }

    /** Returns the current rights. */
    public DataRights rights() {
        return current().rights();
    }

    /** Returns whether the session has lost its secret or a right at any time, and so must end. */
    public boolean isWithdrawn() {
        return current().isWithdrawn();
    }

    private View current() {
        final View last = view;
        return last.book() == credentials.book() && last.rules() == credentials.rules() ? last : refresh();
    }

    private synchronized View refresh() {
        view = viewAfter(view);
        return view;
    }

    private View viewAfter(final View last) {
        final CredentialBook book = credentials.book();
        final RuleSet rules = credentials.rules();
        if (principal.isNamed() && !book.accepts(principal, secretId)) {
            // A refusal would stop a writer that is about to log in again with its new secret.
            return new View(book, rules, last == null ? DataRights.NONE : last.rights(), true);
        }
        final DataRights rights = rules.rightsOf(principal, book.prefix(principal));
        return new View(book, rules, rights, last != null && (last.isWithdrawn() || !rights.includes(last.rights())));
    }
}
