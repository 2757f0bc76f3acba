package io.fencegate.client.error;

import io.fencegate.core.access.AccessTable;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.LoginRefusal;

/**
 * The prose of an exception message.
 *
 * @param problem what failed, without a full stop
 * @param advice what to do, as a sentence; empty if there is nothing to do
 */
record Explanation(String problem, String advice) {
    static final Explanation UNSIGNED = new Explanation(
            "The sequencer did not sign the login",
            "It has no credentials file, or is an impostor. To accept that, add signature=optional to the URL.");

    static final Explanation GATEWAY_UNAVAILABLE = new Explanation(
            "The call to the gateway timed out or was interrupted",
            "Check that the gateway is running and reachable, then retry.");

    static final Explanation READ_ABOVE_NEXT = new Explanation(
            "The offset is above the resource's next offset",
            "Start at nextOffset or below; a deletion restarts the offsets at 0.");

    static final Explanation GRANTS_WITHHELD = new Explanation(
            "The sequencer withholds grants until the leases from before its restore or rebuild have ended",
            "Retry after remainingMs, or shorten the delay with fencegate sequencer grant-delay.");

    String message(final String details) {
        return problem + ": " + details + (advice.isEmpty() ? "" : ". " + advice);
    }

    /** A gateway reports its token floor as a fence without a client. */
    static Explanation ofFence(final Verdict verdict, final long fenceToken, final long fenceClientId) {
        if (verdict == Verdict.STALE_TOKEN && fenceToken != 0 && fenceClientId == 0) {
            return new Explanation(
                    "The token is below the token floor set when the gateway was restored, replaced or lost power,"
                            + " or not above the fences that it has reclaimed",
                    "Open with openOrHeal, or run fencegate raise-floor " + fenceToken
                            + " and acquire a new lease. With an external issuer, see Change the issuer in docs/develop/external-tokens.md.");
        }
        return of(verdict);
    }

    static Explanation of(final Verdict verdict) {
        return switch (verdict) {
            case STALE_TOKEN ->
                new Explanation(
                        "The token is fenced by a higher one",
                        "Stop writing under this grant and acquire a new lease.");
            case NOT_OWNER ->
                new Explanation(
                        "Another session or client has opened the resource with this token", "Acquire a new lease.");
            case BAD_SEAL ->
                new Explanation(
                        "The gateway cannot verify the grant's seal",
                        "Check that the sequencer and the gateway use the same key. If the grant is from before a"
                                + " restore or a key rotation, acquire a new lease.");
            case MALFORMED ->
                new Explanation(
                        "The request is invalid or unsupported",
                        "Check the arguments, and that the gateway has version 0.5.0 or later.");
            case RECOVERING -> new Explanation("The gateway is recovering its journal", "Retry later.");
            case OVERLOADED, SESSION_LIMIT, TABLE_FULL, STORAGE_FULL -> ofCapacity(verdict);
            case WRONG_ISSUER ->
                new Explanation(
                        "The gateway enforces the tokens of another issuer",
                        "Check its tokens.issuer. After a lock service was rebuilt, see Change the issuer in docs/develop/external-tokens.md.");
            case WRONG_PARTITION ->
                new Explanation(
                        "The resource belongs to another partition than this gateway",
                        "List the gateways of all partitions in order, separated by semicolons, in the address or in"
                                + " client.gateway.channel, and connect again. A split adds partitions.");
            case TOO_LARGE ->
                new Explanation("The payload or the batch exceeds the gateway's limit", "Split it into smaller ones.");
            case CORRUPT_PAYLOAD ->
                new Explanation("A record failed its checksum", "If this recurs, run fencegate audit --verify.");
            case PAYLOAD_MISMATCH ->
                new Explanation(
                        "The sequence was already accepted with a different payload",
                        "Use a ticket in one writer at a time.");
            case NO_RECORD -> new Explanation("The resource has no such record", "");
            case TRIMMED ->
                new Explanation("Retention has removed the requested records", "Start from a later position.");
            default -> ofLogin(verdict);
        };
    }

    private static Explanation ofLogin(final Verdict verdict) {
        return switch (verdict) {
            case LOGIN_REQUIRED -> new Explanation("The gateway requires a login", "Configure credentials.");
            case WRONG_CREDENTIALS ->
                new Explanation(
                        "Authentication with the gateway failed",
                        "Check the name and secret, and that the gateway's credentials file has them. A gateway without"
                                + " that file cannot sign the login, and needs signature=optional.");
            case NOT_ALLOWED ->
                new Explanation(
                        "The principal has no right to use this resource in this way",
                        "Reading needs the right read, write or acquire on the name, and writing one of the last two."
                                + " An operator lists and gives rights with fencegate sequencer access.");
            default -> ofOffsets(verdict);
        };
    }

    private static Explanation ofCapacity(final Verdict verdict) {
        return switch (verdict) {
            case OVERLOADED ->
                new Explanation(
                        "The gateway is overloaded",
                        "Retry later. If reads are refused, raise gateway.sessions, which also limits the readers.");
            case SESSION_LIMIT ->
                new Explanation(
                        "The gateway has reached its session or replay limit",
                        "Retry later, or raise gateway.sessions, which also limits the replays that follow. At most 32 other replays run at once.");
            case TABLE_FULL ->
                new Explanation(
                        "The gateway's fence table is full",
                        "Raise fences.capacity, or fences.names.length if that is set; the gateway's log names the limit."
                                + " Or delete resources or close writers. fencegate list shows the resources, also"
                                + " empty ones that are marked as kept.");
            default ->
                new Explanation(
                        "The gateway's journal is out of space",
                        "It leaves journal.free.floor unused. Add disk space, or let retention free some: take snapshots of logs, and trim or delete kept"
                                + " resources. Then retry.");
        };
    }

    private static Explanation ofOffsets(final Verdict verdict) {
        return switch (verdict) {
            case OFFSET_MISMATCH ->
                new Explanation(
                        "The offset does not match the resource's next offset",
                        "Read the records up to the next offset, then decide again.");
            case HISTORY_CHANGED ->
                new Explanation(
                        "The resource was deleted, or the gateway has lost records that were already read",
                        "Discard the state that was built from them, and read again from the first offset.");
            case UNSUPPORTED ->
                new Explanation(
                        "The gateway is older than 0.5.0, or does not have offsets yet",
                        "Upgrade the gateway; a replicated one has offsets once every member is upgraded and running.");
            default -> new Explanation("The gateway refused the request", "");
        };
    }

    static Explanation of(final LeaseVerdict verdict) {
        return switch (verdict) {
            case DENIED -> new Explanation("Another client holds the lease", "Retry later, or acquire with a wait.");
            case WAIT_TIMED_OUT -> new Explanation("Timed out waiting for the lease", "Retry, or wait longer.");
            case WAIT_CANCELLED -> new Explanation("The wait for the lease was cancelled", "");
            case LEASE_LOST -> new Explanation("The lease is no longer held", "Stop any work that depends on it.");
            case MALFORMED ->
                new Explanation(
                        "The command is invalid or unsupported",
                        "Check the arguments, and that the sequencer has version 0.5.0 or later and feature level 7 or higher.");
            case BAD_NAME ->
                new Explanation("Invalid resource name", "Use 1 to 128 bytes of UTF-8 without control characters.");
            case TTL_OUT_OF_RANGE -> new Explanation("The TTL is out of range", "Use 50 ms to 24 h.");
            case WAIT_OUT_OF_RANGE -> new Explanation("The wait is out of range", "Use 0 to 24 h.");
            case TOKENS_EXHAUSTED -> new Explanation("The sequencer has no higher token to issue", "");
            case TOO_MANY_LEASES, TOO_MANY_WAITERS, TOO_MANY_WAITERS_FOR_RESOURCE, TOO_MANY_CLIENTS, TOO_MANY_WATCHES ->
                new Explanation(
                        "The sequencer has reached its limit " + LeaseLimit.namesBehind(verdict)
                                + (verdict == LeaseVerdict.TOO_MANY_WAITERS
                                        ? ", or a proxy has too many commands waiting"
                                        : ""),
                        "Retry later, or raise it with fencegate sequencer limits.");
            case BAD_SEAL ->
                new Explanation(
                        "The sequencer needs the gateway's key to verify its proof",
                        "Run fencegate raise-floor with the fence token.");
            case BAD_KEY_SEAL ->
                new Explanation("The key change is not authorized", "Sign it with the newest live key.");
            case KEYS_CHANGED, ACCESS_CHANGED, LIMITS_CHANGED ->
                new Explanation("Another change was applied first", "Read the current state and retry.");
            case KEY_LIVE -> new Explanation("The key is already live", "");
            case KEY_NOT_LIVE -> new Explanation("The key is not live", "Check its fingerprint.");
            case TOO_MANY_KEYS -> new Explanation("Too many keys are live", "Retire one first.");
            case LAST_KEY -> new Explanation("The only live key cannot be retired", "Add another first.");
            case NOT_FOUNDED -> new Explanation("The sequencer is still bootstrapping", "Retry shortly.");
            case NOT_ALLOWED ->
                new Explanation(
                        "Permission denied",
                        "A lock needs the right acquire, a revocation revoke, and a query or watch of leases watch. An"
                                + " operator lists and gives rights with fencegate sequencer access. The client ID"
                                + " must also belong to this principal.");
            case TOO_MANY_RULES ->
                new Explanation(
                        "There are too many access rules",
                        "The limit is " + AccessTable.RULES_MAX + ". Remove one first.");
            case BAD_RULE ->
                new Explanation(
                        "Invalid access rule",
                        "Check its principal, prefix and rights. The rights read and write need feature level 8.");
            case LAST_OPERATOR -> new Explanation("The change would leave no operator", "Add an operator first.");
            case LIMIT_OUT_OF_RANGE ->
                new Explanation("A limit is out of range or exceeds the corresponding total", "");
            default -> new Explanation("The sequencer refused the command", "");
        };
    }

    static Explanation of(final LoginRefusal refusal) {
        return switch (refusal) {
            case WRONG_CREDENTIALS ->
                new Explanation("Authentication with the sequencer failed", "Check the name and secret.");
            case LOGIN_REQUIRED -> new Explanation("The sequencer requires a login", "Configure credentials.");
            case SESSION_LIMIT ->
                new Explanation(
                        "The sequencer has reached its session limit", "Retry later, or raise sequencer.sessions.max.");
        };
    }
}
