package io.fencegate.app.lock;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.ClientCommand;
import io.fencegate.app.request.Durations;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.semaphore.ClaimsQuery;
import io.fencegate.client.semaphore.Deadline;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.client.semaphore.StoredPermits;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fencegate permits}: shows or changes a semaphore's number of permits. */
@Command(
        name = "permits",
        description = {
            "Show or change a semaphore's number of permits.",
            "An increase lets the waiters in. Otherwise callers that give another number get an error after a change. A"
                    + " reduction waits until each slot that it removes has been released, and fences its holder."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate permits workers 4 --wait 10m",
            "  semaphore=workers permits=4 slots=4",
            "",
            "Exit codes: 0 success; 1 refused, no number to show, or a slot is still held; 2 invalid usage;"
                    + " 3 a server is unreachable."
        })
public final class PermitsCommand extends ClientCommand {
    private static final Duration TTL = Duration.ofSeconds(30);

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the semaphore.")
    private String name;

    @Parameters(index = "1", arity = "0..1", paramLabel = "N", description = "The new number, 1 to 1000.")
    private Integer permits;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "How long to wait for the slots that are removed. Default: ${DEFAULT-VALUE}.")
    private String wait;

    private Duration waitTime;

    public PermitsCommand(final Terminal terminal) {
        super(terminal, Target.BOTH);
    }

    @Override
    protected void prepare() {
        requireName(name);
        waitTime = Durations.readWait(wait);
    }

    @Override
    protected int execute(final FencegateClient client) {
        final SemaphoreNames names = SemaphoreArgument.check(name, permits == null ? 1 : permits, hasGateway());
        final SignalForwarder signals = SignalForwarder.install();
        final LockProgress shown = new LockProgress(terminal(), progress(), names.settings());
        try {
            if (permits != null) {
                signals.interrupting(() -> LeasingCommand.awaitSequencer(client, Deadline.after(waitTime)));
            }
            try (FencegateConnection gate =
                    FencegateConnection.ofCommand(client, Duration.ofNanos(timeoutNs()), shown)) {
                if (permits != null
                        && !signals.interrupting(
                                () -> gate.semaphore(name, permits, TTL).changePermits(waitTime))) {
                    throw incomplete(names, read(gate, names));
                }
                print(read(gate, names).orElseGet(() -> claimed(client)));
            }
            return ExitCode.DONE.code();
        } catch (final InterruptedException signalled) {
            terminal().printNotice("interrupted by a signal; run this command again to complete the change");
            return signals.exitCode();
        } catch (final IllegalStateException notASemaphore) {
            throw new CommandException(ExitCode.REFUSED, notASemaphore.getMessage());
        }
    }

    private static Optional<StoredPermits> read(final FencegateConnection gate, final SemaphoreNames names) {
        return gate.read(names.settings()).map(record -> StoredPermits.parse(names.settings(), record.payload()));
    }

    private StoredPermits claimed(final FencegateClient client) {
        final List<Integer> numbers = client.leaseCalls().call(new ClaimsQuery(name));
        if (numbers.isEmpty()) {
            throw new CommandException(
                    ExitCode.REFUSED, "the semaphore has no holder and no stored number of permits: name=" + name);
        }
        return new StoredPermits(numbers.getLast(), numbers.getLast());
    }

    private CommandException incomplete(final SemaphoreNames names, final Optional<StoredPermits> stored) {
        final String cause = stored.filter(now -> now.permits() == permits && now.slots() > permits)
                .map(now -> "new acquires already get permits=" + permits + ", but a slot from " + names.slot(permits)
                        + " to " + names.slot(now.slots() - 1) + " still has its holder")
                .orElse("another change holds " + names.settings());
        return new CommandException(
                ExitCode.REFUSED,
                "the change is incomplete: " + cause
                        + "; fencegate leases shows who that is; run this command again with a" + " longer --wait");
    }

    private void print(final StoredPermits stored) {
        print(
                Json.object()
                        .put("semaphore", name)
                        .put("permits", stored.permits())
                        .put("slots", stored.slots()),
                "semaphore=" + name + " permits=" + stored.permits() + " slots=" + stored.slots());
    }
}
