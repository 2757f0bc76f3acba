package io.fencegate.proxy.engine.call;

import io.fencegate.client.error.AcknowledgedWritesLostException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.ForeignWritesException;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotOwnerException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.error.UnsafeTrimException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.session.writer.StopReason;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Verdict;
import io.fencegate.proxy.backend.Failure;

/** Creates failures, and derives them from the client's exceptions. Thread-safe. */
public final class Failures {
    public static final String UNREACHABLE = "UNREACHABLE";
    static final String IN_DOUBT = "IN_DOUBT";
    public static final String BAD_TICKET = "BAD_TICKET";

    private Failures() {}

    public static Failure of(final FencegateException cause) {
        return new Failure(verdictOf(cause), messageOf(cause));
    }

    private static String verdictOf(final FencegateException cause) {
        return switch (cause) {
            case RefusedException refused -> refused.verdict().name();
            case LeaseRefusedException refused -> refused.verdict().name();
            case LoginRefusedException refused -> refused.refusal().name();
            case ForeignWritesException _ -> Verdict.NOT_OWNER.name();
            case AcknowledgedWritesLostException _ -> StopReason.ACKNOWLEDGED_WRITES_LOST.name();
            case GatewayWentBackException _ -> StopReason.GATEWAY_WENT_BACK.name();
            case InDoubtException _, WriteUnansweredException _ -> IN_DOUBT;
            default -> UNREACHABLE;
        };
    }

    /** Replaces the advice that fits only the Java client. */
    private static String messageOf(final FencegateException cause) {
        final String verdict = verdictOf(cause);
        return switch (cause) {
            case UnsafeTrimException _ ->
                "The resource is a replicated log, and a new standby could not start after this trim: "
                        + cause.details() + ". Let its holder take a snapshot, trim before safeOffset, or add FORCE.";
            case HistoryTrimmedException trimmed
            when trimmed.firstOffset() >= 0 ->
                "The offset is below the resource's first offset: " + cause.details()
                        + ". FG.READ with the word first as its offset returns what is left.";
            case StaleTokenException stale
            when stale.fenceClientId() == 0 ->
                "The token is below the gateway's token floor, or its fence was reclaimed: " + cause.details()
                        + ". Stop writing with this ticket, and acquire the lock again.";
            case NotOwnerException _, ForeignWritesException _ ->
                "Another client is writing with this token: " + cause.details()
                        + ". Use a ticket at one proxy at a time.";
            case LeaseRefusedException refused
            when refused.verdict() == LeaseVerdict.NOT_ALLOWED ->
                "Permission denied: " + cause.details()
                        + ". Check the principal's rights on the name: a lock needs acquire, and FG.HOLDER needs"
                        + " watch. Only the principal that acquired a lease can renew or release it.";
            case FencegateException _
            when verdict.equals(LeaseVerdict.REQUEST_MISMATCH.name()) ->
                "This ID and SERIAL were sent with another TTL or WAIT: " + cause.details()
                        + ". Repeat an acquire unchanged, or give a new one another SERIAL.";
            case FencegateException _
            when verdict.equals(Verdict.WRONG_PARTITION.name()) ->
                "The proxy's list of gateways is incomplete or out of order, as after a split: " + cause.details()
                        + ". Restart the proxy with the gateways of all partitions in order, separated by semicolons.";
            case FencegateException _
            when verdict.equals(Verdict.LOGIN_REQUIRED.name()) ->
                "The servers require a login. Send AUTH with a principal's name and secret.";
            default -> cause.getMessage();
        };
    }

    /** The name is left out, because it may be of any length. {@code what} says which argument it is. */
    public static Failure badName(final String what) {
        return new Failure(LeaseVerdict.BAD_NAME.name(), "Invalid " + what + ": " + ResourceName.RULE + ".");
    }

    public static Failure ranOut(final String name, final long ttlMs) {
        return new Failure(
                LeaseVerdict.LEASE_LOST.name(),
                "The lease ran out before it could be reported: resource=" + NameText.printable(name) + " ttlMs="
                        + ttlMs + ". Retry, or use a longer TTL.");
    }

    /** {@code remainingMs} is the rest of the grant delay, or 0 if that is unknown. */
    public static Failure withheld(final String name, final long remainingMs) {
        return new Failure(
                "GRANTS_WITHHELD",
                "Nobody holds the lock, but the sequencer withholds grants until the leases from before its restore or"
                        + " rebuild have ended: resource=" + NameText.printable(name)
                        + (remainingMs > 0 ? " remainingMs=" + remainingMs : "")
                        + ". Retry later, or shorten the delay with fencegate sequencer grant-delay.");
    }

    public static Failure healingFailed(final FencegateException fenced, final FencegateException cause) {
        final Failure stale = of(fenced);
        return new Failure(stale.verdict(), stale.message() + " Healing failed. " + cause.getMessage());
    }

    public static Failure malformed(final String problem) {
        return new Failure(Verdict.MALFORMED.name(), problem + ".");
    }

    public static Failure overloaded(final String problem) {
        return new Failure(Verdict.OVERLOADED.name(), problem + ". Retry later, or use another proxy.");
    }

    /** {@code cause} says why the outcome is unknown, and {@code advice} is a sentence. */
    public static Failure inDoubt(final String what, final Grant grant, final String cause, final String advice) {
        return new Failure(
                IN_DOUBT,
                "The " + what + " may or may not have been stored, because " + cause + ": resource="
                        + NameText.printable(grant.resource()) + " token=" + grant.token() + ". " + advice);
    }
}
