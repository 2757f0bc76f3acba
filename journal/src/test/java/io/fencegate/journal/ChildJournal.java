package io.fencegate.journal;

import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.testsupport.Jvm;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.MutableLong;

/**
 * A gateway reduced to its journal, in a process of its own: goes on with the one resource that the journal remembers,
 * raises its fence now and then, writes without end, and says on its standard output what a client would have been told.
 */
final class ChildJournal {
    static final int WRITES_PER_TOKEN = 500;

    private ChildJournal() {}

    /**
     * Runs until it is killed, or, told to only hold the journal, until its standard input ends. Told to start slowly it
     * waits for a line before it recovers anything.
     */
    public static void main(final String[] args) throws IOException {
        final MutableLong token = new MutableLong();
        final RecoveryHandler handler = new RecoveryHandler() {
            @Override
            public void onRecovering() {
                token.set(0);
                if (args[1].equals("start slowly")) {
                    System.out.println("recovering");
                    awaitLine();
                }
            }

            @Override
            public void onResource(final FenceState resource) {
                token.set(resource.token());
            }
        };
        try (Journal journal = Journal.open(JournalFixture.config(Path.of(args[0])), handler)) {
            System.out.println("generation " + journal.generation());
            if (!args[1].equals("append")) {
                final int end = System.in.read();
                System.out.println("closed " + end);
            } else {
                append(journal, token);
            }
        }
    }

    private static void awaitLine() {
        try {
            while (System.in.read() != '\n') {}
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void append(final Journal journal, final MutableLong token) {
        final JournalFixture fixture = new JournalFixture();
        final PrintStream out = System.out;
        while (!Thread.currentThread().isInterrupted()) {
            token.increment();
            fixture.raise(journal, 0, "orders", token.get());
            out.println("opened " + token.get());
            for (long sequence = 1; sequence <= WRITES_PER_TOKEN; sequence++) {
                final long position = fixture.write(journal, 0, token.get(), sequence, payload(token.get(), sequence));
                out.println("accepted " + token.get() + " " + sequence + " " + position);
            }
            if (token.get() % 3 == 0) {
                out.println("synced " + journal.sync());
            }
        }
    }

    static String payload(final long token, final long sequence) {
        return ("payload of " + token + "/" + sequence + " ").repeat((int) (1 + sequence % 20));
    }

    static Process start(final Path directory, final String mode) throws IOException {
        return start(List.of(), directory, mode);
    }

    /** By another program, which is told to run it. */
    static Process start(final List<String> by, final Path directory, final String mode) throws IOException {
        final List<String> command = new ArrayList<>(by);
        command.addAll(command(ChildJournal.class, directory.toString(), mode));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Runs a class as this JVM would. */
    static List<String> command(final Class<?> main, final String... arguments) {
        final List<String> command = Jvm.command(main, "-Xmx128m");
        command.addAll(List.of(arguments));
        return command;
    }
}
