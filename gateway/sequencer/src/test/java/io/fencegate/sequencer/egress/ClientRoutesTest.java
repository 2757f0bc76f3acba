package io.fencegate.sequencer.egress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LimitChange;
import io.fencegate.core.lease.command.LiveLimits;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The latest session counts, and there is an end to how many are known. */
class ClientRoutesTest {
    private final ClientRoutes routes = newRoutes(2);

    @Test
    void theLatestSessionOfAClientCounts() {
        routes.onCommand(7, 101);
        routes.onCommand(7, 102);

        routes.onSessionClosed(101);
        assertEquals(102, routes.sessionOf(7));

        routes.onSessionClosed(102);
        assertEquals(ClientRoutes.NO_SESSION, routes.sessionOf(7));
    }

    @Test
    void theyAreWhatAMapThatIsLookedThroughSays() {
        final Random random = new Random(6);
        final ClientRoutes many = newRoutes(40);
        final Map<Long, Long> twin = new TreeMap<>();
        for (int step = 0; step < 4_000; step++) {
            final long sessionId = random.nextInt(9);
            if (random.nextInt(12) == 0) {
                many.onSessionClosed(sessionId);
                twin.values().removeIf(session -> session == sessionId);
            } else {
                final long clientId = random.nextInt(60);
                many.onCommand(clientId, sessionId);
                if (twin.size() < 40 || twin.containsKey(clientId)) {
                    twin.put(clientId, sessionId);
                }
            }
            final Map<Long, Long> shown = new LinkedHashMap<>();
            many.forEach(shown::put);
            assertEquals(List.copyOf(twin.entrySet()), List.copyOf(shown.entrySet()));
            for (long clientId = 0; clientId < 60; clientId++) {
                assertEquals(twin.getOrDefault(clientId, ClientRoutes.NO_SESSION), many.sessionOf(clientId));
            }
        }
    }

    @Test
    void aClientTooManyIsNotKnownUntilThereIsRoom() {
        routes.onCommand(7, 101);
        routes.onCommand(8, 102);
        routes.onCommand(9, 103);
        routes.onCommand(7, 104);

        assertEquals(ClientRoutes.NO_SESSION, routes.sessionOf(9));
        assertEquals(104, routes.sessionOf(7));

        routes.onSessionClosed(102);
        routes.onCommand(9, 103);
        assertEquals(103, routes.sessionOf(9));
    }

    @Test
    void manyClientsAreKnownLikeFew() {
        final ClientRoutes many = newRoutes(50_000);
        for (long client = 1; client <= 60_000; client++) {
            many.onCommand(client, client % 7);
            assertEquals(client <= 50_000 ? client % 7 : ClientRoutes.NO_SESSION, many.sessionOf(client));
        }
        for (long client = 1; client <= 50_000; client++) {
            assertEquals(client % 7, many.sessionOf(client));
        }
        many.onSessionClosed(3);
        final long[] shown = new long[1];
        many.forEach((clientId, sessionId) -> shown[0]++);
        assertEquals(50_000 - 50_000 / 7 - 1, shown[0]);
    }

    @Test
    void whatIsShownDoesNotTellByWhichWayItCame() {
        final ClientRoutes lived = newRoutes(1000);
        for (long client = 1; client <= 500; client++) {
            lived.onCommand(client * 0x9E37_79B9_7F4A_7C15L, client);
        }
        for (long session = 1; session <= 400; session++) {
            lived.onSessionClosed(session);
        }
        final List<Long> shown = new ArrayList<>();
        final ClientRoutes restored = newRoutes(1000);
        lived.forEach((clientId, sessionId) -> {
            shown.add(clientId);
            restored.restore(clientId, sessionId);
        });
        final List<Long> shownAgain = new ArrayList<>();
        restored.forEach((clientId, sessionId) -> shownAgain.add(clientId));

        assertEquals(100, shown.size());
        assertEquals(shown, shownAgain);
    }

    @Test
    void whereTheLimitFallsNobodyIsForgottenAndASnapshotTellsOfAll() {
        final LiveLimits limits = limits(3);
        final ClientRoutes lived = new ClientRoutes(limits);
        for (long client = 1; client <= 3; client++) {
            lived.onCommand(client, 100 + client);
        }
        final Map<LeaseLimit, Long> one = new EnumMap<>(LeaseLimit.all(limits.current()::valueOf));
        one.put(LeaseLimit.CLIENTS, 1L);
        assertNull(limits.change(new LimitChange(9, 1, 0, one)));
        final ClientRoutes restored = new ClientRoutes(limits);
        lived.forEach(restored::restore);

        for (final ClientRoutes routes : List.of(lived, restored)) {
            routes.onCommand(4, 104);
            routes.onCommand(2, 105);
            assertEquals(ClientRoutes.NO_SESSION, routes.sessionOf(4));
            assertEquals(105, routes.sessionOf(2));
            assertEquals(103, routes.sessionOf(3));
        }
    }

    private static ClientRoutes newRoutes(final int clientsMax) {
        return new ClientRoutes(limits(clientsMax));
    }

    private static LiveLimits limits(final int clientsMax) {
        return new LiveLimits(new LeaseLimits(1, 1, 1, clientsMax, 1, 1, 1, 1));
    }
}
