package io.fencegate.core.lease;

import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Token;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeaseLimits;
import org.agrona.DirectBuffer;

/**
 * Validates a command's arguments and its principal's rights, which do not depend on the leases. Each check returns the
 * refusal, or null if the command is valid.
 */
final class CommandValidator {
    private CommandValidator() {}

    static LeaseVerdict validate(final CachedCommandKind kind, final DecodedCommand command, final AccessTable access) {
        if (kind != CachedCommandKind.SET_FLOOR && !isName(command)) {
            return LeaseVerdict.BAD_NAME;
        }
        final boolean isFloorCommand = kind == CachedCommandKind.SET_FLOOR || kind == CachedCommandKind.RAISE_FLOOR;
        if (isFloorCommand && !Token.isValid(command.token())) {
            return LeaseVerdict.MALFORMED;
        }
        final long ttlMs = command.ttlMs();
        final boolean hasTtl = kind == CachedCommandKind.ACQUIRE || kind == CachedCommandKind.RENEW;
        final long ttlMinMs = hasTtl ? LeaseLimits.TTL_MIN_MS : 0;
        if ((hasTtl || kind == CachedCommandKind.RELEASE) && (ttlMs < ttlMinMs || ttlMs > LeaseLimits.TTL_MAX_MS)) {
            return LeaseVerdict.TTL_OUT_OF_RANGE;
        }
        final long waitMs = command.waitMs();
        if (kind == CachedCommandKind.ACQUIRE && (waitMs < 0 || waitMs > LeaseLimits.WAIT_MAX_MS)) {
            return LeaseVerdict.WAIT_OUT_OF_RANGE;
        }
        return authorize(kind.right(), command, access);
    }

    static LeaseVerdict validateQuery(final Right right, final DecodedCommand command, final AccessTable access) {
        return isName(command) ? authorize(right, command, access) : LeaseVerdict.BAD_NAME;
    }

    static LeaseVerdict validateWatch(final DecodedCommand command, final AccessTable access) {
        return isPrefix(command) ? authorize(Right.WATCH, command, access) : LeaseVerdict.BAD_NAME;
    }

    private static LeaseVerdict authorize(final Right right, final DecodedCommand command, final AccessTable access) {
        final boolean isAllowed = right == Right.OPERATE
                ? access.mayOperate(command.principal())
                : access.allows(
                        command.principal(), right, command.nameBuffer(), command.nameOffset(), command.nameLength());
        return isAllowed ? null : LeaseVerdict.NOT_ALLOWED;
    }

    private static boolean isName(final DecodedCommand command) {
        final DirectBuffer buffer = command.nameBuffer();
        return isWithin(buffer, command.nameOffset(), command.nameLength())
                && ResourceName.isValid(buffer, command.nameOffset(), command.nameLength());
    }

    /** A prefix may be empty, and may end within a character. */
    private static boolean isPrefix(final DecodedCommand command) {
        return isWithin(command.nameBuffer(), command.nameOffset(), command.nameLength())
                && command.nameLength() >= 0
                && command.nameLength() <= ResourceName.LENGTH_MAX;
    }

    private static boolean isWithin(final DirectBuffer buffer, final int offset, final int length) {
        return buffer != null && offset >= 0 && length <= buffer.capacity() - offset;
    }
}
