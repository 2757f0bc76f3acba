package io.fencegate.app.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.secret.LosingPrincipals;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Right;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A cluster is written with a letter for each server: Leader, Follower, follower of an Older term, leader with a full
 * Disk, Joining or Unreachable.
 */
class AssessmentTest {
    @ParameterizedTest
    @CsvSource({
        "LFF,   FLF,   abc,   HEALTHY,     true",
        "LFF,   FLF,   aab,   HEALTHY,     false",
        "L,     L,     a,     HEALTHY,     false",
        "LFU,   FLU,   abc,   DEGRADED,    false",
        "LFF,   FLJ,   abc,   DEGRADED,    false",
        "LFF,   FLO,   abc,   DEGRADED,    false",
        "LFFFU, FLFUF, abcde, DEGRADED,    true",
        "LFFFU, FLUUF, abcde, DEGRADED,    false",
        "LUU,   FLF,   abc,   UNAVAILABLE, false",
        "LFF,   FFU,   abc,   UNAVAILABLE, false",
        "LFF,   LOO,   abc,   UNAVAILABLE, false",
        "L,     D,     a,     UNAVAILABLE, false"
    })
    void aHostMayFailOnlyIfEveryClusterKeepsAMajority(
            final String sequencer,
            final String gateway,
            final String hosts,
            final Assessment.State state,
            final boolean canLoseHost) {
        final List<Server> servers = cluster(Server.SEQUENCER, 0, sequencer, hosts);
        servers.addAll(cluster(Server.GATEWAY, 0, gateway, hosts));
        final Assessment assessment = new Assessment(servers);

        assertEquals(state, assessment.state());
        assertEquals(canLoseHost, assessment.canLoseHost());
        assertEquals(canLoseHost, assessment.reasons().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "LFFJF, READY,      'the gateway at d:3 is not ready: state=JOINING'",
        "LFFFU, READY,      'the gateway at e:4 is not ready: state=UNREACHABLE'",
        "LOFFF, READY,      'the gateway at b:1 is not in the term of its leader: term=4'",
        "LFFFF, NO_GATEWAY, 'the proxy at a:9 is not ready: state=NO_GATEWAY'"
    })
    void aServerThatTheClusterCanSpareIsNamedInANote(final String gateway, final String proxy, final String note) {
        final List<Server> servers = cluster(Server.GATEWAY, 0, gateway, "abcde");
        servers.add(new Server(Server.PROXY, 0, 0, "a:9", "a", Map.of("state", proxy)));
        final Assessment assessment = new Assessment(servers);

        assertEquals(Assessment.State.DEGRADED, assessment.state());
        assertTrue(assessment.canLoseHost());
        assertEquals(List.of(note), assessment.notes());
    }

    @Test
    void theProxyOfTheOnlyHostIsNamedToo() {
        final List<Server> servers = cluster(Server.GATEWAY, 0, "L", "a");
        servers.add(new Server(Server.PROXY, 0, 0, "a:9", "a", Map.of("state", "STARTING")));

        assertEquals(List.of("the proxy at a:9 is not ready: state=STARTING"), new Assessment(servers).notes());
    }

    @Test
    void noOtherHostMayStopWhileOneIsAboutTo() {
        final List<Server> servers = cluster(Server.GATEWAY, 0, "LFF", "abc");
        servers.get(0).fields().put("missing", "STOPPING");
        final Assessment assessment = new Assessment(servers);

        assertEquals(Assessment.State.DEGRADED, assessment.state());
        assertFalse(assessment.canLoseHost());
        assertEquals(List.of("a is stopping"), assessment.reasons());
    }

    @Test
    void everyPartitionCounts() {
        final List<Server> servers = cluster(Server.GATEWAY, 0, "LFF", "abc");
        servers.addAll(cluster(Server.GATEWAY, 1, "LFU", "def"));
        final Assessment assessment = new Assessment(servers);

        assertEquals(List.of("the gateway of partition 1 needs d and e: 2 of 3 are ready"), assessment.reasons());
        assertEquals(
                List.of(OptionalLong.of(0), OptionalLong.of(1), OptionalLong.empty()),
                servers.subList(3, 6).stream().map(assessment::lagOf).toList());
    }

    @Test
    void unknownGatewaysAreNotTakenForHealthyOnes() {
        final Assessment assessment = new Assessment(cluster(Server.SEQUENCER, 0, "LFF", "abc"));

        assertEquals(Assessment.State.DEGRADED, assessment.state());
        assertEquals(false, assessment.canLoseHost());
    }

    @Test
    void aHostWithAnotherSecretFileIsAWeakness() {
        final List<Server> servers = cluster(Server.GATEWAY, 0, "LFF", "abc");
        servers.forEach(server -> server.fields().put("secret", "1"));
        assertEquals(Assessment.State.HEALTHY, new Assessment(servers).state());

        servers.get(2).fields().put("secret", "2");
        assertEquals(Assessment.State.DEGRADED, new Assessment(servers).state());
        assertEquals(false, new Assessment(servers).canLoseHost());
    }

    @Test
    void aHostThatLacksALoginIsNamed() {
        final String before = "fencegate-secret 1\nprincipal admin:x\nkey 1\n";
        final String current = before + "principal billing:y\nprincipal shop:z\n";
        final List<Server> servers = cluster(Server.SEQUENCER, 0, "LFF", "abc");
        servers.addAll(cluster(Server.GATEWAY, 0, "LFF", "abc"));
        servers.forEach(server -> report(server, before));

        final Assessment nowhere = new Assessment(servers, Optional.of(current));
        assertEquals(Assessment.State.HEALTHY, nowhere.state(), "the command's copy may be the outdated one");
        assertEquals(
                List.of(
                        "the secret file of a:0 and b:1 and c:2 lacks the login of billing and shop, which only this"
                                + " command's file has; if that file is the newer one, copy it to every host, and otherwise replace it with a host's"),
                nowhere.notes());

        servers.stream().filter(server -> server.node() != 1).forEach(server -> report(server, current));
        final Assessment partly = new Assessment(servers, Optional.of("# a copy\n" + current));
        assertEquals(Assessment.State.DEGRADED, partly.state());
        assertEquals(
                List.of(
                        "the secret file of a:0 and c:2 equals this command's",
                        "the secret file of b:1 lacks the login of billing and shop"),
                partly.reasons().subList(1, 3));
        final String withoutFile = new Assessment(servers).reasons().get(2);
        assertTrue(withoutFile.startsWith("the secret file of b:1 has principals=1 hash="), withoutFile);
    }

    @Test
    void thePrincipalsThatNoRuleWillLetReadAreNamedBeforeTheLevelRises() {
        final LoginVerifier verifier = LoginVerifier.ofNobody(new byte[1], new byte[1], LoginVerifier.ITERATIONS_MIN);
        CredentialBook book = CredentialBook.NONE;
        for (final String name : List.of("admin", "board", "reader", "shop", "worker")) {
            book = book.with(new Principal(name), verifier);
        }
        final String secret = ClusterSecret.HEADER + "\n" + book.format().replaceAll("(?m)^(?=.)", "principal ");
        final List<AccessRule> rules = List.of(
                new AccessRule("admin", "", Right.ALL),
                new AccessRule("board", "a/", Right.WATCH.bit()),
                new AccessRule("shop", "a/", Right.ACQUIRE.bit()),
                new AccessRule("worker", "a/", Right.REVOKE.bit()));
        final List<Server> servers = cluster(Server.SEQUENCER, 0, "LFF", "abc");
        report(servers.get(1), secret);
        servers.get(1).fields().putAll(LosingPrincipals.fieldOf(book, rules));

        final String named =
                new Assessment(servers, Optional.of(secret)).notes().getFirst();
        assertTrue(named.contains(": reader,worker;"), named);
        assertTrue(new Assessment(servers).notes().getFirst().contains(": count=2;"));
        assertEquals(Map.of(), LosingPrincipals.fieldOf(book, List.of()), "without rules everybody has all rights");
    }

    private static void report(final Server server, final String secret) {
        ClusterSecret.earlierVersions(secret).forEach((fingerprint, lacking) -> {
            if (lacking.isEmpty()) {
                server.fields().put("secret", fingerprint);
            }
        });
        server.fields().put("principals", Long.toString(ClusterSecret.PRINCIPAL.count(secret)));
    }

    @Test
    void anOutageNamesTheResizeThatHasBegun() {
        final List<Server> servers = cluster(Server.SEQUENCER, 0, "LFF", "abc");
        servers.get(0).fields().put("nextHosts", "d:13110");
        assertEquals(List.of(), new Assessment(servers).notes());

        servers.addAll(cluster(Server.GATEWAY, 0, "FFF", "abc"));

        assertTrue(new Assessment(servers).notes().get(0).startsWith("a resize to d:13110 has begun"));
    }

    @ParameterizedTest
    @CsvSource({"6, the feature level is held at 6 by b:1;", "7, sequencer.feature.level=6 has no effect on b:1:"})
    void aHeldLevelIsShownAndIsNoWeakness(final String level, final String note) {
        final List<Server> servers = cluster(Server.SEQUENCER, 0, "LFF", "abc");
        servers.addAll(cluster(Server.GATEWAY, 0, "LFF", "abc"));
        servers.get(0).fields().put("featureLevel", level);
        assertEquals(List.of(), new Assessment(servers).notes());

        servers.get(1).fields().put("featureLevelHeld", "6");
        final Assessment assessment = new Assessment(servers);

        assertTrue(assessment.notes().get(0).startsWith(note), assessment.notes()::toString);
        assertEquals(Assessment.State.HEALTHY, assessment.state());
        assertTrue(assessment.canLoseHost());
    }

    @ParameterizedTest
    @CsvSource({
        "0, syncNs,          499,   HEALTHY,     ''",
        "0, commitNs,        9000,  HEALTHY,     ''",
        "0, syncNs,          1000,  DEGRADED,    a:0 has a slow disk: syncMs=1000",
        "1, syncNs,          9000,  DEGRADED,    b:1 has a slow disk: syncMs=9000",
        "0, syncNs,          9000,  UNAVAILABLE, a:0 has a slow disk: syncMs=9000",
        "1, diskFreeBytes,   100,   DEGRADED,    b:1 has too little disk space for an election",
        "1, diskFreeBytes,   135,   HEALTHY,     ''",
        "0, commitPendingNs, 1000,  DEGRADED,    the gateway of partition 0 commits slowly: pendingMs=1000",
        "0, commitPendingNs, 10000, UNAVAILABLE, the gateway of partition 0 does not commit: pendingMs=10000"
    })
    void healthyMeansThatAWriteWouldCommitNow(
            final int node,
            final String field,
            final long millions,
            final Assessment.State state,
            final String lastReason) {
        final List<Server> servers = cluster(Server.GATEWAY, 0, "LFF", "abc");
        servers.get(node).fields().put(field, millions + "000000");

        final Assessment assessment = new Assessment(servers);

        assertEquals(state, assessment.state());
        assertEquals(lastReason, assessment.reasons().stream().reduce("", (earlier, later) -> later));
        assertEquals(state == Assessment.State.HEALTHY, assessment.canLoseHost());
    }

    @ParameterizedTest
    @CsvSource({"0, 'old,new', HEALTHY", "0, '', HEALTHY", "0, old, UNAVAILABLE", "1, old, DEGRADED"})
    void aGatewayMustAcceptTheSequencersNewestKey(final int node, final String accepted, final Assessment.State state) {
        final List<Server> servers = cluster(Server.GATEWAY, 0, "LFF", "abc");
        servers.get(node).fields().put("acceptedKeys", accepted);
        servers.addAll(cluster(Server.SEQUENCER, 0, "LFF", "abc"));
        servers.get(3).fields().put("liveKeys", "new,old");

        assertEquals(state, new Assessment(servers).state());
    }

    @ParameterizedTest
    @CsvSource({"old, 'old,new', old, ''", "new, new, old, c:2", "other, 'old,new', new, a:0"})
    void aHostWithNoKeyOfTheOthersIsNamed(final String a, final String b, final String c, final String named) {
        final List<Server> servers = cluster(Server.GATEWAY, 0, "LFF", "abc");
        servers.get(0).fields().put("acceptedKeys", a);
        servers.get(1).fields().put("acceptedKeys", b);
        servers.get(2).fields().put("acceptedKeys", c);

        final Assessment assessment = new Assessment(servers);

        assertEquals(named.isEmpty() ? Assessment.State.HEALTHY : Assessment.State.DEGRADED, assessment.state());
        assertEquals(
                named.isEmpty() ? List.of() : List.of("wrong secret on " + named),
                assessment.reasons().stream().map(line -> line.split(": ")[0]).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "assumed, ''",
        "pending, the gateway of partition 0 is not sealed yet on b:1",
        "held,    the gateway of partition 0 is not sealed yet on b:1",
        "'',      the gateway of partition 0 is not sealed yet on b:1",
        "off,     the gateway of partition 0 is not sealed on b:1"
    })
    void aNoteNamesTheMembersThatAreNotSealed(final String state, final String note) {
        final List<Server> servers = cluster(Server.GATEWAY, 0, "LFF", "abc");
        servers.forEach(server -> server.fields().putAll(Map.of("version", "1", "gatewaySealing", "sealed")));
        servers.get(1).fields().put("gatewaySealing", state);

        final Assessment assessment = new Assessment(servers);

        assertEquals(note, String.join("", assessment.notes()).split(";")[0]);
        assertEquals(Assessment.State.HEALTHY, assessment.state());
    }

    private static List<Server> cluster(
            final String role, final int partition, final String letters, final String hosts) {
        final List<Server> servers = new ArrayList<>();
        for (int node = 0; node < letters.length(); node++) {
            final char letter = letters.charAt(node);
            final Map<String, String> fields = new HashMap<>();
            if (letter != 'U') {
                final boolean leads = letter == 'L' || letter == 'D';
                fields.putAll(Map.of(
                        "state", letter == 'J' ? "JOINING" : "READY",
                        "nodeRole", leads ? "LEADER" : "FOLLOWER",
                        "serving", Boolean.toString(leads),
                        "leadershipTerm", letter == 'O' ? "4" : "5",
                        "diskFull", letter == 'D' ? "1" : "0",
                        "journalPosition", Integer.toString(100 - node)));
            }
            final String host = hosts.substring(node, node + 1);
            servers.add(new Server(role, partition, node, host + ":" + node, host, fields));
        }
        return servers;
    }
}
