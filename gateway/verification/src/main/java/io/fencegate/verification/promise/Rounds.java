package io.fencegate.verification.promise;

import io.fencegate.app.cli.CommandException;
import io.fencegate.verification.site.Site;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Ends one gateway after the other while two holders write, and holds the journal to all that they were told.
 *
 * <p>One thread.
 */
public final class Rounds {
    private static final int RESOURCES = 4;
    private static final int WINDOW = 2_048;
    private static final long START_FIRST_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Site site;
    private final Runnable end;
    private final Random chance;
    private long startNs = START_FIRST_NS;
    private long pendingMost;
    private int endedInStart;

    /**
     * Nothing is begun yet.
     *
     * @param site of the gateways
     * @param end what ends a gateway
     * @param seed that draws the instants
     */
    public Rounds(final Site site, final Runnable end, final long seed) {
        this.end = end;
        this.site = site;
        chance = new Random(seed);
    }

    /**
     * Ends gateways on one journal in a way that acknowledged writes survive, and lets a last one settle everything.
     *
     * @param directory of the journal, which is made
     * @param rounds how many are ended
     * @return what the journal holds of what was told
     */
    public Kept survive(final Path directory, final int rounds) {
        try (Crowd crowd = new Crowd(site.aeronDirectory(), site.key(), RESOURCES, WINDOW)) {
            for (int round = 0; round < rounds; round++) {
                round(directory, crowd, Instant.next(chance), end);
            }
            site.begin(directory);
            crowd.settle(site);
            final Kept kept = JournalComparison.of(directory, crowd, true);
            return crowd.wrong() == null ? kept : kept.broken(crowd.wrong());
        } catch (final CommandException broken) {
            return Kept.NOTHING.broken(broken.getMessage());
        }
    }

    /** Most writes that were under way when a gateway was ended. @return count */
    public long pendingMost() {
        return pendingMost;
    }

    /** Gateways that were ended before they served. @return count */
    public int endedInStart() {
        return endedInStart;
    }

    /**
     * Ends a gateway in a way that its acknowledged writes need not survive, behind others that were killed.
     *
     * @param directory of the journal, which is made
     * @param kills how many are killed before
     * @return what the journal holds of what was told; writes that are lost break nothing
     */
    public Kept forget(final Path directory, final int kills) {
        try (Crowd crowd = new Crowd(site.aeronDirectory(), site.key(), RESOURCES, WINDOW)) {
            for (int round = 0; round < kills; round++) {
                round(directory, crowd, Instant.next(chance), site::kill);
            }
            round(directory, crowd, Instant.next(chance), end);
            // Nobody hears another word: what the holders know is what they knew at that instant.
            site.begin(directory);
            Patience.await(() -> 0, site::isReady, "the gateway to be ready");
            site.end();
            return JournalComparison.of(directory, crowd, false);
        } catch (final CommandException broken) {
            return Kept.NOTHING.broken(broken.getMessage());
        }
    }

    private void round(final Path journal, final Crowd crowd, final Instant instant, final Runnable ending) {
        final long beganNs = System.nanoTime();
        site.begin(journal);
        site.standBy();
        if (instant.duringStart()) {
            final long lastsNs = (long) (startNs * instant.share());
            while (System.nanoTime() - beganNs < lastsNs) {
                Patience.idle(crowd.write());
            }
        } else {
            awaitReady(crowd, beganNs);
            for (int turn = instant.takeOvers(); turn >= 0; turn--) {
                awaitWrites(crowd, instant.writes() / (instant.takeOvers() + 1) + 1);
                if (turn > 0) {
                    crowd.takeOver(chance.nextInt(RESOURCES));
                }
            }
            final long fromNs = System.nanoTime();
            while (System.nanoTime() - fromNs < instant.delayNs()) {
                crowd.write();
            }
        }
        endedInStart += site.isReady() ? 0 : 1;
        pendingMost = Math.max(pendingMost, crowd.pending());
        ending.run();
    }

    private void awaitReady(final Crowd crowd, final long beganNs) {
        Patience.await(crowd::write, site::isReady, "the gateway to be ready");
        startNs = System.nanoTime() - beganNs;
    }

    private static void awaitWrites(final Crowd crowd, final long writes) {
        final long enough = crowd.acknowledged() + writes;
        Patience.await(crowd::write, () -> crowd.acknowledged() >= enough, "acknowledged writes");
    }
}
