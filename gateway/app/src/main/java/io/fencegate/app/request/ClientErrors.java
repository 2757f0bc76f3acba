package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.client.error.AcknowledgedWritesLostException;
import io.fencegate.client.error.DeniedException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.ForeignWritesException;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.error.UnsafeTrimException;
import io.fencegate.client.error.WaitTimedOutException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.error.WrongIssuerException;
import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.fence.IssuerBinding;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Verdict;
import java.nio.file.Path;
import java.util.Arrays;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the client library's exceptions into a message, an exit code and JSON details.
 *
 * <p>Thread-safe.
 */
public final class ClientErrors {
    private static final String VERIFY = "see fencegate audit --verify";
    private static final String PASS_LOGIN = "pass --credentials, or add credentials=FILE to the URL";
    private static final String CHECK_LOGIN =
            "check that the login file, or the cluster's secret file, is the current one";
    private static final String UNSIGNED = " did not sign the login, so it has no credentials file, or is an impostor;"
            + " to accept that, add signature=optional to the URL, or set client.signature.required=false";

    private ClientErrors() {}

    static CommandException of(final FencegateException failure, final Path directory) {
        return switch (failure) {
            case StaleTokenException stale -> staleToken(stale);
            case WrongIssuerException wrongIssuer -> wrongIssuer(wrongIssuer);
            case RefusedException refused -> refused(refused);
            case LeaseRefusedException refused -> leaseRefused(refused);
            case LoginRefusedException refused -> loginRefused(refused);
            case InDoubtException doubt -> inDoubt(doubt);
            case WriteUnansweredException noResponse ->
                unanswered(
                        noResponse.sequenceLast() > noResponse.sequence()
                                ? "writes were sent but got no response, so some or all may have been accepted"
                                : "a write was sent but got no response, so it may have been accepted",
                        noResponse);
            case NotReachableException unreachable -> unreachable(detailsOf(unreachable), directory);
            case AcknowledgedWritesLostException lost ->
                violation("acknowledgedWritesLost", lost, "the gateway has lost acknowledged writes", VERIFY);
            case ForeignWritesException foreign ->
                violation("foreignWrites", foreign, "another writer used this ticket", VERIFY);
            case GatewayWentBackException wentBack ->
                violation(
                        "gatewayWentBack",
                        wentBack,
                        "the gateway's journal was replaced or rolled back",
                        "if it was restored, check what it has lost and run the command again; otherwise " + VERIFY);
            default -> new CommandException(ExitCode.IMPOSSIBLE, "the client stopped: " + failure.getMessage());
        };
    }

    /** Like {@link #of}, for a feed, whose refusals are about the journal and not about one resource. */
    public static CommandException ofFeed(final FencegateException failure) {
        if (failure instanceof NotReachableException && failure.getCause() instanceof LoginRefusedException refused) {
            return loginRefused(refused);
        }
        if (failure instanceof NotReachableException) {
            return new CommandException(
                    ExitCode.NOT_REACHABLE,
                    "no response: " + detailsOf(failure) + "; check --url with: fencegate status");
        }
        if (!(failure instanceof RefusedException refused)) {
            return of(failure, Path.of(""));
        }
        final String meaning = switch (refused.verdict()) {
            case TRIMMED ->
                "retention has removed the part of the journal at which the feed continues; look for its records in a"
                        + " backup, or accept the gap: use --start first, with a new --bookmark-file";
            case HISTORY_CHANGED ->
                "the journal has lost records that were passed, was restored or split, or is another deployment's;"
                        + " discard what was built from the feed and its --bookmark-file, and start again";
            case NOT_ALLOWED -> "this principal has no right to read every name with the prefix, or has lost it";
            case UNSUPPORTED -> "the gateway's release has no feeds; finish its upgrade";
            default -> null;
        };
        return meaning == null
                ? refused(refused)
                : new CommandException(
                        ExitCode.REFUSED,
                        refused.verdict() + ": " + meaning + ": " + detailsOf(refused),
                        Json.object().put("verdict", refused.verdict().name()).put("prefix", refused.resource()));
    }

    /** Like {@link #of}, for a gateway that the client has refused. */
    static CommandException ofUnsignedGateway(final RefusedException refused) {
        return new CommandException(
                ExitCode.REFUSED,
                refused.verdict() + ": the gateway" + UNSIGNED + ": " + detailsOf(refused),
                fieldsOf(refused));
    }

    /** Like {@link #of}, for the timeout of an atomic batch. */
    static CommandException ofBatch(final WriteUnansweredException noResponse) {
        return unanswered(
                "a batch was sent but got no response, so either all of its records or none were accepted", noResponse);
    }

    private static CommandException unanswered(final String problem, final WriteUnansweredException noResponse) {
        return new CommandException(
                ExitCode.NOT_REACHABLE,
                problem + ": " + detailsOf(noResponse) + "; fencegate read shows the last accepted record",
                Json.object()
                        .put("inDoubt", true)
                        .put("sequence", noResponse.sequence())
                        .put("sequenceLast", noResponse.sequenceLast()));
    }

    /** Adds general advice, unless the details are full sentences, which have their own. */
    static CommandException unreachable(final String fields, final Path directory) {
        final String advice = fields.contains(". ")
                ? ""
                : "; check the host and port, and that Fencegate is running: fencegate status shows a cluster, and"
                        + " fencegate up starts a local system in dir=" + directory;
        return new CommandException(ExitCode.NOT_REACHABLE, "no response: " + fields + advice);
    }

    /** Like {@link #of}, for an external token, which has no lease, term or serial. */
    static CommandException ofExternal(final FencegateException failure, final Path directory) {
        final CommandException usual = of(failure, directory);
        return switch (failure) {
            case StaleTokenException stale ->
                new CommandException(
                        ExitCode.REFUSED,
                        "STALE_TOKEN: token " + stale.ourToken() + " of resource=" + stale.resource()
                                + (stale.fenceClientId() == 0
                                        ? " is too low for the gateway's token floor "
                                        : " is fenced by token ")
                                + stale.fenceToken()
                                + ", so the request was refused; acquire the lock again"
                                + (stale.fenceClientId() == 0
                                        ? ", and add the issuer's offset if the floor was raised; see Change the issuer in docs/develop/external-tokens.md"
                                        : ""),
                        usual.details());
            case RefusedException refused
            when refused.verdict() == Verdict.MALFORMED ->
                new CommandException(
                        ExitCode.REFUSED,
                        "MALFORMED: the gateway does not take token " + refused.token() + "; either it is more than "
                                + IssuerBinding.RANGE
                                + " above the gateway's floor, or the gateway has no external tokens.issuer",
                        usual.details());
            default -> usual;
        };
    }

    private static CommandException wrongIssuer(final WrongIssuerException wrongIssuer) {
        return new CommandException(
                ExitCode.REFUSED,
                "WRONG_ISSUER: the gateway enforces the tokens of another issuer: " + detailsOf(wrongIssuer)
                        + "; check its tokens.issuer and this command's --issuer, or see Change the issuer in docs/develop/external-tokens.md",
                Formats.putToken(
                                Json.object()
                                        .put("verdict", wrongIssuer.verdict().name())
                                        .put("resource", wrongIssuer.resource()),
                                wrongIssuer.token())
                        .setAll(Json.exact("tokenHighest", wrongIssuer.tokenHighest())));
    }

    private static CommandException staleToken(final StaleTokenException stale) {
        return new CommandException(
                ExitCode.REFUSED,
                "STALE_TOKEN: token " + Formats.token(stale.ourToken()) + " of resource=" + stale.resource()
                        + (stale.fenceClientId() == 0
                                ? " is below the gateway's token floor " + Formats.token(stale.fenceToken())
                                        + ", which was set by a restore, with --floor, after power loss"
                                        + " or by reclaiming idle fences"
                                : " is fenced by token " + Formats.token(stale.fenceToken()) + " of clientId="
                                        + Formats.clientId(stale.fenceClientId())
                                        + ": the resource was opened with a higher token")
                        + ", so the request was refused; "
                        + (isUnproven(stale) ? unprovenAdvice(stale) : "acquire a new lease to write"),
                Formats.putToken(
                                Json.object()
                                        .put("verdict", Verdict.STALE_TOKEN.name())
                                        .put("resource", stale.resource()),
                                stale.ourToken())
                        .setAll(Json.exact("fenceToken", stale.fenceToken()))
                        .put("fenceClientId", Formats.clientId(stale.fenceClientId())));
    }

    /** A token floor usually comes from a restored gateway, whose sequencer already issues higher tokens. */
    private static String unprovenAdvice(final StaleTokenException stale) {
        final String raiseFloor = "have an operator run fencegate raise-floor " + stale.fenceToken();
        if (stale.fenceClientId() == 0) {
            return "release the lease and acquire it again; if the new token is also below the floor, " + raiseFloor;
        }
        return "the ticket still holds the lease, so the sequencer may have been rebuilt, and it has no seal key"
                + " that verifies the gateway's proof: " + raiseFloor + ", then release the lease and acquire it again";
    }

    /** Returns whether healing failed because the sequencer could not verify the gateway's proof. */
    private static boolean isUnproven(final StaleTokenException stale) {
        return Arrays.stream(stale.getSuppressed())
                .anyMatch(why ->
                        why instanceof LeaseRefusedException refused && refused.verdict() == LeaseVerdict.BAD_SEAL);
    }

    /** Like {@link #of}, for a trim above the next offset. */
    static CommandException ofTrim(final OffsetMismatchException mismatch) {
        return offsetMismatch(
                mismatch,
                "the offset is above the resource's next offset, so nothing was trimmed",
                "pass at most --before " + mismatch.nextOffset());
    }

    static CommandException ofTrim(final UnsafeTrimException unsafe) {
        return new CommandException(
                ExitCode.REFUSED,
                "NOT_ALLOWED: the resource is a replicated log, and a new standby could not start after this trim: "
                        + detailsOf(unsafe) + "; let its holder take a snapshot, or pass "
                        + (unsafe.safeOffset() > 0 ? "--before " + unsafe.safeOffset() + " or " : "") + "--force",
                fieldsOf(unsafe).put("safeOffset", unsafe.safeOffset()));
    }

    private static CommandException offsetMismatch(
            final OffsetMismatchException mismatch, final String problem, final String advice) {
        return new CommandException(
                ExitCode.REFUSED,
                "OFFSET_MISMATCH: " + problem + ": " + detailsOf(mismatch) + "; " + advice,
                fieldsOf(mismatch)
                        .put("requestedOffset", mismatch.requestedOffset())
                        .put("nextOffset", mismatch.nextOffset()));
    }

    private static ObjectNode fieldsOf(final RefusedException refused) {
        final ObjectNode details =
                Json.object().put("verdict", refused.verdict().name()).put("resource", refused.resource());
        if (refused.token() != 0) {
            Formats.putToken(details, refused.token());
        }
        return details;
    }

    private static CommandException refused(final RefusedException refused) {
        if (refused instanceof OffsetMismatchException mismatch) {
            // Only a read has no token.
            return mismatch.token() == 0
                    ? offsetMismatch(
                            mismatch,
                            "the offset is above the resource's next offset",
                            "start at nextOffset or below, or with --from-offset next")
                    : offsetMismatch(
                            mismatch,
                            "the offset does not match the resource's next offset, so nothing was changed",
                            "read the resource, and if the write still applies, repeat it with --if-next "
                                    + mismatch.nextOffset());
        }
        final ObjectNode details = fieldsOf(refused);
        if (refused instanceof HistoryTrimmedException trimmed) {
            return new CommandException(
                    ExitCode.REFUSED,
                    "TRIMMED: the offset is below the resource's first offset: " + detailsOf(trimmed)
                            + "; earlier records were trimmed or removed by retention, or an upgrade could not rule"
                            + " that out; read the rest with --from-offset first",
                    details.put("firstOffset", trimmed.firstOffset()));
        }
        final ExitCode exitCode = isTransient(refused.verdict()) ? ExitCode.NOT_REACHABLE : ExitCode.REFUSED;
        return new CommandException(exitCode, explain(refused.verdict()) + ": " + detailsOf(refused), details);
    }

    private static boolean isTransient(final Verdict verdict) {
        return verdict == Verdict.RECOVERING || verdict == Verdict.OVERLOADED;
    }

    private static String explain(final Verdict verdict) {
        final String meaning = switch (verdict) {
            case BAD_SEAL ->
                "the ticket's seal matches none of the gateway's keys:"
                        + " the ticket was altered, comes from another system, predates a restore or uses a retired key;"
                        + " acquire a new lease";
            case NOT_OWNER -> "another session or client owns the resource; acquire a new lease";
            case NO_RECORD, UNKNOWN_RESOURCE -> "nothing was ever written to this resource, or it was deleted";
            case TABLE_FULL ->
                "the gateway's fence table is full; raise fences.capacity, or fences.names.length if that is set,"
                        + " or delete resources; fencegate list shows them, also empty ones that are marked as kept";
            case WRONG_PARTITION ->
                "the resource belongs to another partition than this gateway;"
                        + " list the gateways of all partitions in order, separated by semicolons, in --url, --gateway or"
                        + " client.gateway.channel (a split adds partitions)";
            case STORAGE_FULL ->
                "the journal is out of disk space, apart from journal.free.floor; free some and retry;"
                        + " with retention, snapshots, trims and deletions of kept resources free it too";
            case TOO_LARGE -> "the payload exceeds the gateway's payload.length.max; split it";
            case TRIMMED -> "the record was removed by retention";
            case HISTORY_CHANGED ->
                "the resource was deleted, or the gateway has lost records that were already read;"
                        + " discard what was built from them and any --bookmark-file, and read again from the start";
            case UNSUPPORTED ->
                "the gateway does not have offsets, which this command needs; upgrade it"
                        + " (a replicated gateway has them once every member is upgraded and running)";
            case LOGIN_REQUIRED -> "the gateway requires a login; " + PASS_LOGIN;
            case WRONG_CREDENTIALS -> "the gateway login failed; " + CHECK_LOGIN;
            case NOT_ALLOWED ->
                "this principal has no right to use this resource in this way: reading needs read, write or acquire,"
                        + " and writing one of the last two; an operator can grant it with: fencegate sequencer access";
            case RECOVERING -> "the gateway is still recovering its journal; retry later";
            case OVERLOADED -> "the gateway is at capacity; retry later; if reads are refused, raise gateway.sessions";
            case SESSION_LIMIT ->
                "the gateway is at capacity; retry later, or raise gateway.sessions, which also limits the"
                        + " replays that follow; at most 32 other replays run at once";
            default -> "the gateway refused the request";
        };
        return verdict + ": " + meaning;
    }

    /** Returns the error for an acquire that was denied, or has timed out, because all grants are withheld. */
    public static CommandException withheld(final LeaseRefusedException refused, final long remainingMs) {
        return new CommandException(
                ExitCode.REFUSED,
                refused.verdict()
                        + ": the sequencer withholds grants until the leases from before its restore or rebuild have ended"
                        + " (sequencer.grant.delay): resource=" + refused.resource() + " remainingMs=" + remainingMs
                        + "; try again after that time. An operator who knows that those leases end sooner can run:"
                        + " fencegate sequencer grant-delay TIME",
                Json.object()
                        .put("verdict", refused.verdict().name())
                        .put("resource", refused.resource())
                        .put("remainingMs", remainingMs));
    }

    static CommandException leaseRefused(final LeaseRefusedException refused) {
        if (refused instanceof DeniedException denied && denied.currentToken() == 0) {
            return withheld(denied, denied.remainingMs());
        }
        final ObjectNode details =
                Json.object().put("verdict", refused.verdict().name()).put("resource", refused.resource());
        String meaning = explain(refused.verdict());
        String more = "";
        switch (refused) {
            case LeaseLostException lost -> {
                Formats.putToken(details, lost.ourToken()).put("end", lost.end().name());
                putHolder(details, lost.currentHolder(), lost.identity());
                meaning = refused.verdict() + ": " + describeEnd(lost.end());
                more = (lost.currentToken() == 0 ? "; nobody holds it now" : "; another client holds it now")
                        + "; acquire a new lease to continue";
            }
            case DeniedException denied -> {
                details.put("remainingMs", denied.remainingMs());
                putHolder(details, denied.holder(), denied.identity());
                more = "; wait for it with --wait";
            }
            case WaitTimedOutException timedOut -> putHolder(details, timedOut.holder(), timedOut.identity());
            default -> {
                // The verdict says it all.
            }
        }
        if (refused.currentToken() != 0) {
            details.setAll(Json.exact("currentToken", refused.currentToken()));
        }
        return new CommandException(ExitCode.REFUSED, meaning + ": " + refused.details() + more, details);
    }

    private static CommandException loginRefused(final LoginRefusedException refused) {
        final String meaning = switch (refused.refusal()) {
            case WRONG_CREDENTIALS ->
                refused.isUnsigned() ? "the sequencer" + UNSIGNED : "the sequencer login failed; " + CHECK_LOGIN;
            case LOGIN_REQUIRED -> "the sequencer requires a login; " + PASS_LOGIN;
            case SESSION_LIMIT ->
                "the sequencer has reached its session limit; retry later, or raise sequencer.sessions.max";
        };
        final ObjectNode details =
                Json.object().put("verdict", refused.refusal().name());
        if (!refused.name().isEmpty()) {
            details.put("name", refused.name());
        }
        return new CommandException(
                ExitCode.REFUSED, refused.refusal() + ": " + meaning + ": " + detailsOf(refused), details);
    }

    private static void putHolder(final ObjectNode details, final long holder, final HolderIdentity identity) {
        if (holder != 0) {
            Formats.putIdentity(details.put("currentClientId", Formats.clientId(holder)), identity);
        }
    }

    private static String describeEnd(final LeaseEnd end) {
        return switch (end) {
            case UNKNOWN ->
                "the sequencer does not know this lease: it ended long ago, a restore or rebuild of the sequencer has"
                        + " ended it, or the ticket comes from another system";
            case EXPIRED -> "the lease expired";
            case RELEASED -> "the lease was released by its holder";
            case REVOKED -> "the lease was revoked by an operator";
        };
    }

    /** Returns the exception's details without the final full stop. */
    private static String detailsOf(final FencegateException failure) {
        return failure.details().replaceFirst("\\.$", "");
    }

    private static String explain(final LeaseVerdict verdict) {
        final String meaning = switch (verdict) {
            case DENIED -> "another client holds the lease";
            case WAIT_TIMED_OUT -> "another client still held the lease when the wait timed out";
            case LEASE_LOST -> "nobody holds the lease";
            case WAIT_CANCELLED -> "the wait for the lease was cancelled";
            case TTL_OUT_OF_RANGE -> "the time to live is outside 50ms to 24h";
            case TOKENS_EXHAUSTED -> "the sequencer has run out of tokens";
            case BAD_SEAL -> "the sequencer cannot verify the gateway's proof";
            case MALFORMED ->
                "the sequencer does not recognise this command;" + " its nodes may be older than this program";
            case TOO_MANY_LEASES, TOO_MANY_WAITERS, TOO_MANY_WAITERS_FOR_RESOURCE, TOO_MANY_CLIENTS, TOO_MANY_WATCHES ->
                "the sequencer has reached its limit " + LeaseLimit.namesBehind(verdict)
                        + "; retry later, or raise it with: fencegate sequencer limits";
            case LIMITS_CHANGED -> "the limits changed concurrently; list them and retry";
            case LIMIT_OUT_OF_RANGE -> "the limit is out of range";
            case NOT_ALLOWED ->
                "this principal lacks the required right: a lock needs acquire, a revocation revoke, and a query of"
                        + " leases watch; an operator can grant it with: fencegate sequencer access";
            case BAD_RULE -> "the rights read and write need feature level 8; finish the upgrade first";
            case ACCESS_CHANGED -> "the access rules changed concurrently; list them and retry";
            case LAST_OPERATOR -> "the change would remove the last operator; add another one first";
            case TOO_MANY_RULES ->
                "the maximum number of access rules, " + AccessTable.RULES_MAX + ", is reached; remove one first";
            default -> "the sequencer refused the request";
        };
        return verdict + ": " + meaning;
    }

    private static CommandException inDoubt(final InDoubtException doubt) {
        final boolean isTrim = doubt.sequenceLast() == 0;
        return new CommandException(
                ExitCode.NOT_REACHABLE,
                "in doubt: " + (isTrim ? "a trim" : "writes") + " got no response, and a retry was refused: "
                        + detailsOf(doubt) + "; check whether " + (isTrim ? "it was" : "they were")
                        + " accepted with: fencegate audit",
                Formats.putToken(
                                Json.object()
                                        .put("inDoubt", true)
                                        .put("resource", doubt.resource())
                                        .put("verdict", doubt.verdict().name()),
                                doubt.token())
                        .put("sequenceFirst", doubt.sequenceFirst())
                        .put("sequenceLast", doubt.sequenceLast())
                        .setAll(Json.exact("fenceToken", doubt.fenceToken())));
    }

    private static CommandException violation(
            final String kind, final FencegateException failure, final String message, final String advice) {
        return new CommandException(
                ExitCode.VIOLATION,
                message + ": " + detailsOf(failure) + "; " + advice,
                Json.object().put("violation", kind));
    }
}
