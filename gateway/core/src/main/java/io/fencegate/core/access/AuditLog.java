package io.fencegate.core.access;

import io.fencegate.core.grant.ResourceName;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Internal: writes the lines of a server's log that an auditor needs and the journal does not have: failed logins,
 * refused reads and lease commands, and operators' changes. All have one form, whose only free text comes last:
 *
 * <pre>
 *   audit: request=acquire result=NOT_ALLOWED principal=billing omitted=0 subject=trades
 * </pre>
 *
 * <p>Refusals have a rate limit, and each line counts those that were omitted since the one before. Changes have none.
 *
 * <p>Thread-safe. Allocates only for the lines that it writes.
 */
public final class AuditLog {
    /** Matches a line. Its groups are the values. Only a failed login has an address. */
    public static final String PATTERN =
            "audit: request=(\\w+) result=(\\w+) principal=(\\S*) omitted=(\\d+) (?:address=(\\S+) )?subject=(.*)";

    /** Stands for the principal of a change that needs the secret file, and no login. */
    public static final String SECRET_FILE = "(secret-file)";

    static final int REFUSALS_PER_SECOND = 20;

    private static final long MS_PER_SECOND = 1000;

    private final Consumer<String> lines;
    private long second;
    private int count;
    private long omitted;

    /**
     * Creates a log.
     *
     * @param lines takes a line without waiting
     */
    public AuditLog(final Consumer<String> lines) {
        this.lines = lines;
    }

    /**
     * Returns the line for a change.
     *
     * @param request what kind of change it is
     * @param principal who made it
     * @param subject what it changed
     * @return the line
     */
    public static String change(final String request, final String principal, final String subject) {
        return line(request, "DONE", principal, 0, "", subject);
    }

    /**
     * Logs a request that lacks a right.
     *
     * @param nowMs the time of any clock, for the rate limit
     * @param request its kind
     * @param principal who sent it
     * @param name holds the name that it is for, which may be empty or invalid
     * @param offset of the name
     * @param length of the name
     */
    public synchronized void onNotAllowed(
            final long nowMs,
            final String request,
            final Principal principal,
            final DirectBuffer name,
            final int offset,
            final int length) {
        if (isWithinLimit(nowMs)) {
            final String subject = length == 0
                    ? ""
                    : name.getStringWithoutLengthUtf8(offset, Math.min(length, ResourceName.LENGTH_MAX));
            write(line(request, "NOT_ALLOWED", principal.name(), omitted, "", subject));
        }
    }

    /**
     * Logs a failed login.
     *
     * @param nowMs the time of any clock, for the rate limit
     * @param verdict the name of the refusal
     * @param principal the claimed one if it exists, and otherwise the anonymous one: an unknown name may be a secret
     * @param address from which the login came, as {@code host:port} or {@code aeron:ipc}; empty if unknown
     * @param service that refused it
     */
    public synchronized void onLoginRefused(
            final long nowMs,
            final String verdict,
            final Principal principal,
            final String address,
            final String service) {
        if (isWithinLimit(nowMs)) {
            write(line("login", verdict, principal.name(), omitted, address, service));
        }
    }

    private boolean isWithinLimit(final long nowMs) {
        if (nowMs / MS_PER_SECOND != second) {
            second = nowMs / MS_PER_SECOND;
            count = 0;
        }
        if (count == REFUSALS_PER_SECOND) {
            omitted++;
            return false;
        }
        count++;
        return true;
    }

    private void write(final String line) {
        lines.accept(line);
        omitted = 0;
    }

    private static String line(
            final String request,
            final String result,
            final String principal,
            final long omitted,
            final String address,
            final String subject) {
        return "audit: request=" + request + " result=" + result + " principal=" + principal + " omitted=" + omitted
                + (address.isEmpty() ? "" : " address=" + address) + " subject=" + subject;
    }
}
