package io.fencegate.app.request;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.lifecycle.ShutdownSignal;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.OutputClosedException;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.output.TextStyle;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.HolderText;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.lease.LeaseWatch;
import io.fencegate.client.lease.WatchListener;
import io.fencegate.client.session.lease.LeaseEvent;
import io.fencegate.core.grant.LeaseEventKind;
import io.fencegate.core.grant.LeaseVerdict;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ObjectNode;

/** {@code fencegate watch}: prints lease events as they happen. */
@Command(
        name = "watch",
        description = {
            "Print lease events as they happen.",
            "Prints one event per line until Ctrl-C. A GAP line means that events may have been missed"
                    + " because the connection was lost or this command fell behind;"
                    + " run leases to see the current state."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate watch orders/",
            "  WATCHING revision=12",
            "  2026-01-31T09:30:00.125Z  RELEASED  orders/shard-7  token=7 (0/7) ...",
            "",
            "Exit codes: 0 stopped by Ctrl-C, SIGTERM or closed output; 1 refused; 2 invalid usage;"
                    + " 3 sequencer unreachable at start-up."
        })
public final class WatchCommand extends ClientCommand implements WatchListener {
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    @Mixin
    private PrefixArgument prefix;

    private Progress interruption;
    private LeaseVerdict refused;
    private boolean hasWatched;

    public WatchCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    protected void prepare() {
        prefix.check(terminal());
    }

    @Override
    protected int execute(final FencegateClient client) {
        final ShutdownSignal shutdown = ShutdownSignal.install();
        final LeaseWatch watch = client.watch(prefix.text(), this);
        try {
            final long deadlineNs = System.nanoTime() + timeoutNs();
            while (!shutdown.isRequested() && refused == null) {
                if (client.poll() == 0) {
                    LockSupport.parkNanos(IDLE_NS);
                }
                if (!hasWatched && client.loginRefusal() != null) {
                    throw client.loginRefusal();
                }
                if (interruption == null && client.loginRefusal() != null) {
                    // The login file may be about to change.
                    interruption = Progress.start(
                            terminal(),
                            client.loginRefusal().refusal() + ": the sequencer refuses the login; retrying");
                }
                if (!hasWatched && deadlineNs - System.nanoTime() < 0) {
                    throw unreachable("unreachable=sequencer prefix=" + prefix.text());
                }
            }
        } catch (final OutputClosedException closed) {
            return ExitCode.DONE.code();
        } finally {
            closeInterruption();
            watch.close();
            shutdown.close();
        }
        if (refused != null) {
            throw new LeaseRefusedException(refused, prefix.text(), 0);
        }
        return ExitCode.DONE.code();
    }

    @Override
    public void onWatching(final long revision) {
        closeInterruption();
        hasWatched = true;
        print(Json.object().put("kind", "WATCHING").put("revision", revision), "WATCHING revision=" + revision);
    }

    @Override
    public void onEvent(final LeaseEvent event) {
        final String time = Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
        final ObjectNode json = Json.object()
                .put("kind", event.kind().name())
                .put("time", time)
                .put("revision", event.revision())
                .put("resource", event.resource());
        Formats.putToken(json, event.token())
                .put("clientId", Formats.clientId(event.holder()))
                .put("remainingMs", event.remainingMs());
        print(
                Formats.putIdentity(json, event.identity()),
                time + "  " + kind(event.kind()) + "  " + event.resource() + "  token=" + Formats.token(event.token())
                        + "  clientId=" + Formats.clientId(event.holder())
                        + (event.remainingMs() == 0 ? "" : "  remaining=" + event.remainingMs() + "ms")
                        + HolderText.pairs(event.identity(), "  "));
    }

    @Override
    public void onGap() {
        print(
                Json.object().put("kind", "GAP"),
                terminal().screen().out(TextStyle.YELLOW, "GAP")
                        + " events may have been missed; see: fencegate leases");
        if (interruption == null) {
            interruption = Progress.start(terminal(), "the sequencer is unreachable; retrying");
        }
    }

    @Override
    public void onRefused(final LeaseVerdict verdict) {
        refused = verdict;
    }

    private void closeInterruption() {
        if (interruption != null) {
            interruption.close();
            interruption = null;
        }
    }

    private String kind(final LeaseEventKind kind) {
        final String padded = String.format("%-8s", kind.name());
        return switch (kind) {
            case GRANTED -> terminal().screen().out(TextStyle.GREEN, padded);
            case RENEWED -> terminal().screen().out(TextStyle.FAINT, padded);
            case RELEASED -> padded;
            case EXPIRED -> terminal().screen().out(TextStyle.YELLOW, padded);
            case REVOKED -> terminal().screen().out(TextStyle.RED, padded);
        };
    }
}
