package io.fencegate.sequencer.service;

import io.fencegate.core.access.AuditLog;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.ResourceName;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Logs the commands that lack a right, and operators' changes, with their principal. It changes no replicated state.
 *
 * <p>Only the leader logs a refusal. Every node logs a change, also when it replays its log, so that a failover loses
 * none; the log position tells the repeats from a new one.
 *
 * <p>Runs on the service thread, and allocates only for a line.
 */
final class CommandAudit {
    private static final DirectBuffer PROBE = new UnsafeBuffer(ResourceName.PROBE.getBytes(StandardCharsets.UTF_8));

    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private Consumer<String> leaderLines = line -> {};
    private Consumer<String> lines = line -> {};
    private final AuditLog refusals = new AuditLog(line -> leaderLines.accept(line));
    private Principal principal = Principal.ANONYMOUS;
    private long logTimeMs;
    private long logPosition;
    private String request;
    private DirectBuffer name;
    private int nameOffset;
    private int nameLength;

    void listen(final Consumer<String> ofAll, final Consumer<String> ofLeader) {
        lines = ofAll;
        leaderLines = ofLeader;
    }

    void onMessage(final Principal sender, final long timeMs, final long position) {
        principal = sender;
        logTimeMs = timeMs;
        logPosition = position;
        request = "unknown";
        nameLength = 0;
    }

    void onRequest(final String kind) {
        request = kind;
    }

    /** Sets the name that the command is for. The buffer is valid until the command has been processed. */
    void onName(final DirectBuffer buffer, final int offset, final int length) {
        name = buffer;
        nameOffset = offset;
        nameLength = length;
    }

    void onRefused(final LeaseVerdict verdict) {
        if (verdict == LeaseVerdict.NOT_ALLOWED && !isProbe()) {
            refusals.onNotAllowed(logTimeMs, request, principal, name, nameOffset, nameLength);
        }
    }

    /** The library sends it at each connect, and the application has not asked for it. */
    private boolean isProbe() {
        if (!request.equals("describe") || nameLength != PROBE.capacity()) {
            return false;
        }
        view.wrap(name, nameOffset, nameLength);
        return view.equals(PROBE);
    }

    void onChanged(final String subject) {
        lines.accept(AuditLog.change(request, principal.name(), "logPosition " + logPosition + ": " + subject));
    }
}
