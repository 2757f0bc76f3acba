package io.fencegate.proxy.engine.login;

import io.fencegate.core.access.AuditLog;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Verdict;
import io.fencegate.proxy.backend.Failure;
import org.slf4j.LoggerFactory;

/** Refuses the logins that no server gets to see, such as one with too short a secret. Thread-safe. */
public final class InvalidLogins {
    private static final AuditLog AUDIT = new AuditLog(LoggerFactory.getLogger(InvalidLogins.class)::info);

    private InvalidLogins() {}

    /** Logs a refusal without the name, because the proxy does not know whether that is a principal or a secret. */
    public static Failure refuse() {
        AUDIT.onLoginRefused(
                System.currentTimeMillis(), Verdict.WRONG_CREDENTIALS.name(), Principal.ANONYMOUS, "proxy");
        return Logins.wrongCredentials();
    }
}
