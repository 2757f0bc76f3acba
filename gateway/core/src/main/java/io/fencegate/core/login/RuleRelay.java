package io.fencegate.core.login;

import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Right;
import io.fencegate.core.access.RuleSet;
import java.util.List;

/**
 * Passes the sequencer's access rules to the gateways of one process, as part of their {@link Credentials}.
 *
 * <p>Thread-safe.
 */
public final class RuleRelay {
    private volatile RuleSet rules;
    private volatile boolean hasSource;
    private volatile boolean hasOwnRules;

    /** Returns whether a sequencer node of this process has supplied rules. */
    public boolean hasOwnRules() {
        return hasOwnRules;
    }

    /** Makes the gateways that start from now on wait for rules. */
    public void expectRules() {
        hasSource = true;
    }

    /** Sets the rules of a sequencer in another process, unless a node of this one has supplied any. */
    public synchronized void supply(final RuleSet current) {
        rules = hasOwnRules ? rules : current;
    }

    private synchronized void supplyOwn(final RuleSet current) {
        rules = current;
        hasOwnRules = true;
    }

    /**
     * Returns credentials with which the sequencer nodes of this process supply the rules. Gateways may share them.
     *
     * @param operator gets the first rule at the first login; or anonymous
     */
    public Credentials ofSequencer(final Credentials logins, final Principal operator) {
        expectRules();
        if (logins.book().isEmpty()) {
            // A sequencer without logins has no principals to which its rules could apply.
            supplyOwn(RuleSet.NONE);
        }
        final List<AccessRule> first =
                operator.isNamed() ? List.of(new AccessRule(operator.name(), "", Right.ALL)) : List.of();
        return new Relayed(logins) {
            private long revision = Long.MIN_VALUE;

            /** Several nodes may report, and the newest counts. */
            @Override
            public synchronized void onRules(final RuleSet reported) {
                if (reported.revision() > revision) {
                    revision = reported.revision();
                    supplyOwn(revision == 0 ? new RuleSet(0, first) : reported);
                }
            }
        };
    }

    /** Returns a gateway's credentials, with the rules if something supplies them. */
    public Credentials ofGateway(final Credentials logins) {
        return hasSource ? new Relayed(logins) : logins;
    }

    private class Relayed implements Credentials {
        private final Credentials logins;

        Relayed(final Credentials logins) {
            this.logins = logins;
        }

        @Override
        public CredentialBook book() {
            return logins.book();
        }

        @Override
        public void look() {
            logins.look();
        }

        @Override
        public RuleSet rules() {
            return rules;
        }
    }
}
