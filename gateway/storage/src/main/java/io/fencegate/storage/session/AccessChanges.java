package io.fencegate.storage.session;

import io.fencegate.core.access.RuleSet;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;

/** Tells one thread when the {@link Permit}s of its sessions need a check. Does not allocate. */
public final class AccessChanges {
    private CredentialBook book;
    private RuleSet rules;

    /** Returns whether the credentials or the rules have changed since the last call. */
    public boolean poll(final Credentials credentials) {
        final CredentialBook bookBefore = book;
        final RuleSet rulesBefore = rules;
        book = credentials.book();
        rules = credentials.rules();
        return book != bookBefore || rules != rulesBefore;
    }
}
