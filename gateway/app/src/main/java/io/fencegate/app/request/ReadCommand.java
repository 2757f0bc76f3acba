package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.cli.JsonObject;
import io.fencegate.app.cli.OutputClosedException;
import io.fencegate.app.cli.Progress;
import io.fencegate.app.cli.Terminal;
import io.fencegate.app.launch.ShutdownSignal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.client.replay.ReplayedRecord;
import io.fencegate.core.grant.Verdict;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fencegate read}: prints a resource's last record or its history, or follows new records. */
@Command(
        name = "read",
        description = {
            "Print the last record of a resource, or its history.",
            "Prints one payload per line. With --all or --from, the oldest record comes first.",
        },
        footer = {
            "",
            "Examples:",
            "  $ fencegate read orders",
            "  two",
            "  $ fencegate read orders --all",
            "  one",
            "  two",
            "",
            "Exit codes: 0 success; 1 refused, for example NO_RECORD or UNKNOWN_RESOURCE (deleted or never written)"
                    + " or TRIMMED (removed by retention); 2 invalid usage; 3 gateway unreachable; 4 the gateway was restored, or lost a"
                    + " record that was printed."
        })
public final class ReadCommand extends ClientCommand {
    private static final int POLL_LIMIT = 64;
    private static final int RECORDS_PER_FLUSH = 256;
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    @Parameters(paramLabel = "NAME", description = "Name of the resource.")
    private String name;

    @Option(names = "--all", description = "Print every retained record.")
    private boolean all;

    @Option(
            names = "--from",
            paramLabel = "PLACE",
            description = "Print every record starting at PLACE: a journal POSITION, or a write's" + " TOKEN:SEQUENCE.")
    private String from;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new records until Ctrl-C. Unless --all or --from is given, starts with the"
                    + " last record, or with the next one if the resource is deleted.")
    private boolean follow;

    @Option(names = "--raw", description = "Print payloads without a trailing newline.")
    private boolean raw;

    private ReplayRange range;
    private int unflushed;
    private boolean hasPrinted;

    public ReadCommand(final Terminal terminal) {
        super(terminal, Target.GATEWAY);
    }

    @Override
    protected void prepare() {
        range = ReplayRange.of(requireName(name));
        if (from != null) {
            range = rangeFrom();
        }
        if (follow) {
            range = range.following();
        }
    }

    private ReplayRange rangeFrom() {
        final int colon = from.indexOf(':');
        try {
            return colon < 0
                    ? range.fromPosition(positive(from))
                    : range.fromWrite(
                            Formats.parseToken(from.substring(0, colon)), positive(from.substring(colon + 1)));
        } catch (final NumberFormatException noNumber) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "invalid starting point: --from " + from
                            + "; expected a position of 1 or more, like 120, or TOKEN:SEQUENCE, like 7/5:1");
        }
    }

    private static long positive(final String text) {
        final long number = Long.parseLong(text);
        if (number < 1) {
            throw new NumberFormatException(text);
        }
        return number;
    }

    @Override
    protected int execute(final FencegateClient client) {
        if (follow) {
            return follow(client);
        }
        if (!all && from == null) {
            print(client.read(name));
        } else {
            try (RecordReplay replay = client.replay(range)) {
                replay.readAll(this::print);
            }
        }
        terminal().flush();
        return ExitCode.DONE.code();
    }

    private int follow(final FencegateClient client) {
        final ShutdownSignal shutdown = ShutdownSignal.install();
        Progress waiting = progress();
        boolean isWaiting = true;
        boolean hasStarted = false;
        try (RecordReplay replay = client.replay(all || from != null ? range : rangeFromLast(client))) {
            final long deadlineNs = System.nanoTime() + timeoutNs();
            while (!shutdown.isRequested()) {
                if (replay.poll(this::print, POLL_LIMIT) == 0) {
                    terminal().flush();
                    LockSupport.parkNanos(IDLE_NS);
                }
                if (replay.isBegun() && isWaiting) {
                    waiting.close();
                    isWaiting = false;
                    hasStarted = true;
                } else if (!replay.isBegun() && !isWaiting) {
                    waiting = Progress.start(terminal(), "the gateway is unreachable; retrying");
                    isWaiting = true;
                }
                if (!hasStarted && deadlineNs - System.nanoTime() < 0) {
                    throw replay.unreachable();
                }
            }
        } catch (final OutputClosedException closed) {
            return ExitCode.DONE.code();
        } finally {
            if (isWaiting) {
                waiting.close();
            }
            shutdown.close();
        }
        return ExitCode.DONE.code();
    }

    private ReplayRange rangeFromLast(final FencegateClient client) {
        try {
            return range.fromPosition(client.read(name).position());
        } catch (final RefusedException refused) {
            if (refused.verdict() == Verdict.NO_RECORD || refused.verdict() == Verdict.UNKNOWN_RESOURCE) {
                return range.followingFromLast();
            }
            throw refused;
        }
    }

    private void print(final LastRecord last) {
        final JsonObject json =
                json() ? identity(last.token(), last.sequence(), last.generation(), last.position()) : null;
        print(json, last.payload());
    }

    private void print(final ReplayedRecord record) {
        final byte[] payload = new byte[record.payload().capacity()];
        record.payload().getBytes(0, payload);
        final JsonObject json = json()
                ? identity(record.token(), record.sequence(), record.generation(), record.position())
                        .put(
                                "time",
                                Instant.ofEpochSecond(0, record.timestampNs()).toString())
                : null;
        if (!record.isDeletion()) {
            print(json, payload);
        } else if (json != null) {
            print(json.put("deleted", true), payload);
        } else {
            terminal().printNotice("the resource was deleted: position=" + record.position());
        }
    }

    private JsonObject identity(final long token, final long sequence, final long generation, final long position) {
        return Formats.putToken(new JsonObject().put("verdict", "FOUND").put("resource", name), token)
                .put("sequence", sequence)
                .put("generation", generation)
                .put("position", position);
    }

    private void print(final JsonObject json, final byte[] payload) {
        if (!hasPrinted) {
            hasPrinted = true;
            progress().close();
        }
        if (json != null) {
            terminal().out().println(withPayload(json, payload));
        } else {
            terminal().out().write(payload, 0, payload.length);
            if (!raw) {
                terminal().out().write('\n');
            }
        }
        if (++unflushed == RECORDS_PER_FLUSH) {
            unflushed = 0;
            terminal().flush();
        }
    }

    private static JsonObject withPayload(final JsonObject json, final byte[] payload) {
        json.put("length", payload.length);
        try {
            return json.put(
                    "payload",
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(payload))
                            .toString());
        } catch (final CharacterCodingException noText) {
            return json.put("payloadBase64", Base64.getEncoder().encodeToString(payload));
        }
    }
}
