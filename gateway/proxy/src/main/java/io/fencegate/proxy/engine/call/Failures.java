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
        if (cause instanceof RefusedException refused) {
            return refused.verdict().name();
        }
        if (cause instanceof LeaseRefusedException refused) {
            return refused.verdict().name();
        }
        if (cause instanceof LoginRefusedException refused) {
            return refused.refusal().name();
        }
        if (cause instanceof ForeignWritesException) {
            return Verdict.NOT_OWNER.name();
        }
        if (cause instanceof AcknowledgedWritesLostException) {
            return StopReason.ACKNOWLEDGED_WRITES_LOST.name();
        }
        if (cause instanceof GatewayWentBackException) {
            return StopReason.GATEWAY_WENT_BACK.name();
        }
        return cause instanceof InDoubtException || cause instanceof WriteUnansweredException ? IN_DOUBT : UNREACHABLE;
    }

    /** Replaces the advice that fits only the Java client. */
    private static String messageOf(final FencegateException cause) {
        if (cause instanceof UnsafeTrimException) {
            return "The resource is a replicated log, and a new standby could not start after this trim: "
                    + cause.details() + ". Let its holder take a snapshot, trim before safeOffset, or add FORCE.";
        }
        if (cause instanceof HistoryTrimmedException) {
            return "The offset is below the resource's first offset: " + cause.details()
                    + ". FG.READ with the word first as its offset returns what is left.";
        }
        if (cause instanceof StaleTokenException stale && stale.fenceClientId() == 0) {
            return "The token is below the gateway's token floor, or its fence was reclaimed: " + cause.details()
                    + ". Stop writing with this ticket, and acquire the lock again.";
        }
        if (cause instanceof NotOwnerException || cause instanceof ForeignWritesException) {
            return "Another client is writing with this token: " + cause.details()
                    + ". Use a ticket at one proxy at a time.";
        }
        if (cause instanceof LeaseRefusedException refused && refused.verdict() == LeaseVerdict.NOT_ALLOWED) {
            return "Permission denied: " + cause.details()
                    + ". Check the principal's rights on the name; FG.HOLDER needs"
                    + " watch. Only the principal that acquired a lease can renew or release it.";
        }
        if (verdictOf(cause).equals(LeaseVerdict.REQUEST_MISMATCH.name())) {
            return "This ID and SERIAL were sent with another TTL or WAIT: " + cause.details()
                    + ". Repeat an acquire unchanged, or give a new one another SERIAL.";
        }
        if (verdictOf(cause).equals(Verdict.WRONG_PARTITION.name())) {
            return "The proxy's list of gateways is incomplete or out of order, as after a split: " + cause.details()
                    + ". Restart the proxy with the gateways of all partitions in order, separated by semicolons.";
        }
        if (verdictOf(cause).equals(Verdict.LOGIN_REQUIRED.name())) {
            return "The servers require a login. Send AUTH with a principal's name and secret.";
        }
        return cause.getMessage();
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
