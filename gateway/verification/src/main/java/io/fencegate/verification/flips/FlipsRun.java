package io.fencegate.verification.flips;

import io.fencegate.verification.harness.JournalDirectories;
import io.fencegate.verification.harness.ResultLine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Many damages, one after the other.
 *
 * <p>One thread; the journals are opened by another one, because one that hangs could not be left.
 */
final class FlipsRun {
    private static final long PATIENCE_S = 30;

    private final Map<Damage.Kind, Map<DamageChecker.Outcome, Integer>> outcomes = new EnumMap<>(Damage.Kind.class);
    private final List<String> broken = new ArrayList<>();

    private FlipsRun() {}

    /**
     * Damages a journal. What is said on standard error meanwhile is heard by the judge alone.
     *
     * @param places how often
     * @param seed that draws them
     * @return what became of it
     */
    static FlipsRun of(final int places, final long seed) {
        final FlipsRun run = new FlipsRun();
        final PrintStream errors = System.err;
        final ByteArrayOutputStream stderr = new ByteArrayOutputStream();
        final ExecutorService opener = Executors.newSingleThreadExecutor(task -> {
            final Thread thread = new Thread(task, "opens-damaged-journals");
            thread.setDaemon(true);
            return thread;
        });
        try (JournalDirectories directories =
                JournalDirectories.open(JournalDirectories.memory(), "fencegate-flips-")) {
            System.setErr(new PrintStream(stderr, true, StandardCharsets.UTF_8));
            final Path directory = Files.createDirectories(directories.next());
            final SampleJournal sample = new SampleJournal();
            final DirectoryImage whole =
                    opener.submit(() -> sample.make(directory)).get();
            run.damage(
                    whole,
                    new DamageChecker(directory, whole, sample.synced(), stderr),
                    opener,
                    places,
                    new Random(seed));
            return run;
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (final ExecutionException failed) {
            throw new IllegalStateException("cannot create the journal to damage", failed.getCause());
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return run;
        } finally {
            System.setErr(errors);
            opener.shutdownNow();
        }
    }

    private void damage(
            final DirectoryImage whole,
            final DamageChecker checker,
            final ExecutorService opener,
            final int places,
            final Random random)
            throws InterruptedException {
        for (int place = 0; place < places; place++) {
            final Damage damage = Damage.next(whole, random);
            final String name = "place=" + place + " " + damage.describe();
            try {
                final DamageChecker.Outcome outcome =
                        opener.submit(() -> checker.classify(damage)).get(PATIENCE_S, TimeUnit.SECONDS);
                outcomes.computeIfAbsent(damage.kind(), kind -> new EnumMap<>(DamageChecker.Outcome.class))
                        .merge(outcome, 1, Integer::sum);
            } catch (final ExecutionException failed) {
                broken.add(name + ": " + failed.getCause().getMessage());
            } catch (final TimeoutException hangs) {
                broken.add(name + ": timed out; skipping the remaining places");
                return;
            }
        }
    }

    /** What became of the damages. @return how often, by kind */
    Map<Damage.Kind, Map<DamageChecker.Outcome, Integer>> outcomes() {
        return outcomes;
    }

    /** Damages that were dealt with. @return a row for each kind */
    List<ResultLine> rows() {
        final List<ResultLine> rows = new ArrayList<>();
        outcomes.forEach((kind, counts) -> {
            final ResultLine row = new ResultLine().with("damage", kind.name());
            for (final DamageChecker.Outcome outcome : DamageChecker.Outcome.values()) {
                row.with(outcome.name().toLowerCase(Locale.ROOT), counts.getOrDefault(outcome, 0));
            }
            rows.add(row);
        });
        return rows;
    }

    /** Damages that broke the promise. @return each with its place */
    List<String> broken() {
        return broken;
    }
}
