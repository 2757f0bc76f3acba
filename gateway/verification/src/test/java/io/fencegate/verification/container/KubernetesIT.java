package io.fencegate.verification.container;

import static io.fencegate.verification.container.Program.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Installs the chart through a real API server, in a namespace that enforces the restricted Pod Security level. */
@Tag("system")
@Timeout(600)
final class KubernetesIT {
    private static final ControlPlane CONTROL_PLANE = new ControlPlane();

    private static Helm helm;

    @BeforeAll
    @Timeout(600)
    static void start(@TempDir final Path directory) throws Exception {
        Program.assumeInstalled("helm", "kubectl", "kube-apiserver", "kube-controller-manager", "etcd", "openssl");
        helm = new Helm(directory);
        CONTROL_PLANE.start(helm);
        helm.run("kubectl create namespace test");
        helm.run("kubectl label namespace test pod-security.kubernetes.io/enforce=restricted");
        Await.slowlyUntil(() -> helm.start("kubectl get serviceaccount default").exitCode() == 0, () -> "an account");
        assertContains(helm.start("kubectl run plain --image none").fail(), "violates PodSecurity");
    }

    @AfterAll
    static void stop() {
        CONTROL_PLANE.close();
    }

    @Test
    void theDefaultsAreAdmittedAndTheShapeChangesOnlyInMaintenance() throws Exception {
        helm.run("helm install a CHART");
        awaitPods("a", 9);
        final String generations = "kubectl get statefulset/a-sequencer statefulset/a-gateway-0 deployment/a-proxy"
                + " -o jsonpath={.items[*].metadata.generation}";
        helm.run("helm upgrade a CHART");
        assertEquals("1 1 1", helm.run(generations), "an upgrade without changes restarts nothing");

        assertContains(
                helm.start("helm upgrade a CHART --set sequencer.replicas=5").fail(), "sequencer.replicas is 3");
        assertContains(
                helm.start("helm upgrade a CHART --set gateway.partitions=2").fail(), "gateway.partitions is 1");
        assertEquals(List.of("sh"), commandsAfterUpgrade("gateway.partitions=2,gateway.maintenance=true"));
        assertEquals(List.of("null"), commandsAfterUpgrade("gateway.partitions=2"));
    }

    @Test
    void theModeServerIsAdmittedAndStaysWhileItsVolumesExist() throws Exception {
        helm.run("helm install d CHART --set mode=server");
        awaitPods("d", 4);

        assertContains(helm.start("helm upgrade d CHART --reset-values").fail(), "mode must stay server");
        assertContains(
                helm.start("helm upgrade d CHART --set mode=server,gateway.replicas=5,image.tag=next")
                        .fail(),
                "cannot change together");
        helm.run("helm uninstall d");
        assertContains(helm.start("helm install d CHART").fail(), "mode must stay server");
    }

    @Test
    void serverPodsAreAddedWithoutARestartAndRemovedOnlyOnceTheyHaveLeft() throws Exception {
        final String servers = "e,app.kubernetes.io/component=server";
        helm.run("helm install e CHART --set mode=server,gateway.replicas=1");
        awaitPods(servers, 1);
        setReady("e-server-0", true);
        final Map<String, String> first = uids(servers);

        helm.run("helm upgrade e CHART --set mode=server,gateway.replicas=3");
        awaitPods(servers, 3);
        assertTrue(uids(servers).entrySet().containsAll(first.entrySet()));

        final String shrink = "helm upgrade e CHART --set mode=server,gateway.replicas=1";
        setReady("e-server-2", true);
        assertContains(helm.start(shrink).fail(), "fencegate server resize e-server-0.e-server.test.svc.cluster.local");
        setReady("e-server-2", false);
        helm.run(shrink);
        awaitPods(servers, 1);
        assertEquals(first, uids(servers));
    }

    /** As under Argo CD, nothing refuses the lower number. A script stands in for the command that the updater runs. */
    @Test
    @Tag("full")
    void afterPodsWereRemovedTheUpdaterWaitsForAHealthyCluster() throws Exception {
        final String servers = "f,app.kubernetes.io/component=server";
        helm.run("helm install f CHART --set mode=server,gateway.replicas=5");
        awaitPods(servers, 5);
        helm.run("helm upgrade f CHART --set mode=server,gateway.replicas=3");
        awaitPods(servers, 3);
        for (final String pod : uids(servers).keySet()) {
            setReady(pod, true);
        }
        final Map<String, String> old = uids(servers);
        final Path state = Files.createDirectory(helm.directory().resolve("shrunk"));
        final Path command = Files.writeString(
                state.resolve("fencegate"), "#!/bin/sh\necho \"$@\" >\"$0.called\"\ntest -e \"$0.healthy\"\n");
        assertTrue(command.toFile().setExecutable(true));

        try (Program updater = CONTROL_PLANE.startUpdater(helm, "f-updater", state)) {
            Await.slowlyUntil(() -> Files.exists(state.resolve("fencegate.called")), updater::toString);
            awaitRounds(state, 2);
            assertEquals(old, uids(servers), updater::toString);

            Files.createFile(state.resolve("fencegate.healthy"));
            Await.slowlyUntil(() -> !uids(servers).containsValue(old.get("f-server-2")), updater::toString);
        }
        assertEquals(
                "status --url fencegate://f-server-0.f-server.test.svc.cluster.local\n",
                Files.readString(state.resolve("fencegate.called")));
    }

    @Test
    void aPinnedSingleGatewayHasTheClassThatTheCpuManagerPins() throws Exception {
        helm.run("helm install b CHART --set sequencer.replicas=1,gateway.replicas=1,gateway.pinnedCores=2"
                + ",proxy.replicas=0,networkPolicy.monitoring[0].namespaceSelector.matchLabels.team=monitoring");
        final Node gateway = awaitPods("b", 2).get(0);

        assertEquals("b-gateway-0-0", gateway.text("metadata.name"));
        assertEquals("b-gateway", gateway.text("spec.subdomain"));
        assertEquals("Guaranteed", gateway.text("status.qosClass"));
        assertEquals("2", gateway.text("spec.containers.0.resources.limits.cpu"));
        assertEquals("Always", gateway.text("spec.initContainers.1.restartPolicy"));
    }

    /** The test is the kubelet: it sets the pods' readiness, and runs the updater with its service account. */
    @Test
    @Tag("full")
    void anUpgradeReplacesNoHealthyPodWhileAnotherIsDown() throws Exception {
        final String values = " --set gateway.replicas=1,proxy.replicas=0";
        final String sequencers = "c,app.kubernetes.io/component=sequencer";
        final Path released = Files.createDirectory(helm.directory().resolve("released"));
        helm.run("tar xzf " + Path.of("released/e52a50a0/chart.tar.gz").toAbsolutePath() + " -C " + released);
        helm.run("helm install c " + released.resolve("chart") + values);
        awaitPods(sequencers, 3);
        setReady(0, false);
        setReady(1, true);
        setReady(2, true);
        final Map<String, String> old = uids(sequencers);

        helm.run("helm upgrade c CHART" + values + ",image.tag=next");
        final Path state = Files.createDirectory(helm.directory().resolve("state"));
        try (Program updater = CONTROL_PLANE.startUpdater(helm, "c-updater", state)) {
            for (final int ordinal : List.of(0, 2, 1)) {
                final String pod = "c-sequencer-" + ordinal;
                Await.slowlyUntil(
                        () -> !uids(sequencers).getOrDefault(pod, old.get(pod)).equals(old.get(pod)),
                        updater::toString);
                old.remove(pod);
                awaitRounds(state, 2);
                assertTrue(uids(sequencers).entrySet().containsAll(old.entrySet()), updater::toString);
                assertFalse(Files.exists(state.resolve("updated")), updater::toString);
                setReady(ordinal, true);
            }
            Await.slowlyUntil(() -> Files.exists(state.resolve("updated")), updater::toString);
        }
        assertEquals(
                List.of("fencegate:next", "fencegate:next", "fencegate:next"),
                pods(sequencers).stream()
                        .map(pod -> pod.text("spec.containers.0.image"))
                        .toList());
    }

    private static void awaitRounds(final Path state, final int rounds) {
        for (int round = 0; round <= rounds; round++) {
            Await.slowlyUntil(() -> Files.deleteIfExists(state.resolve("alive")), () -> "a round of the updater");
        }
    }

    private static void setReady(final int ordinal, final boolean isReady) throws Exception {
        setReady("c-sequencer-" + ordinal, isReady);
    }

    private static void setReady(final String pod, final boolean isReady) throws Exception {
        helm.run("kubectl patch pod " + pod + " --subresource status --type merge --patch "
                + "{\"status\":{\"phase\":\"Running\",\"conditions\":[{\"type\":\"Ready\",\"status\":\""
                + (isReady ? "True" : "False") + "\",\"lastTransitionTime\":\"2020-01-01T00:00:00Z\"}]}}");
    }

    private static Map<String, String> uids(final String release) throws Exception {
        return pods(release).stream()
                .collect(Collectors.toMap(pod -> pod.text("metadata.name"), pod -> pod.text("metadata.uid")));
    }

    /** Upgrades the release a and deletes its six gateway pods. Returns the entry points of the new ones. */
    private static List<String> commandsAfterUpgrade(final String values) throws Exception {
        final String gateways = "a,app.kubernetes.io/component=gateway";
        helm.run("helm upgrade a CHART --set " + values);
        Await.slowlyUntil(
                () -> Node.parse(helm.run("kubectl get statefulsets -o yaml")).at("0.items").items().stream()
                        .allMatch(set -> set.text("metadata.generation").equals(set.text("status.observedGeneration"))),
                () -> "the controller");
        helm.run("kubectl delete pod --wait=false -l app.kubernetes.io/instance=" + gateways);
        return awaitPods(gateways, 6).stream()
                .map(pod -> pod.text("spec.containers.0.command.0"))
                .distinct()
                .toList();
    }

    private static List<Node> awaitPods(final String release, final int count) throws Exception {
        final List<Node> found = new ArrayList<>();
        Await.slowlyUntil(
                () -> {
                    found.clear();
                    found.addAll(pods(release));
                    return found.size() == count;
                },
                () -> count + " pods of " + release + ", found " + found.size());
        return found;
    }

    private static List<Node> pods(final String release) throws Exception {
        return Node.parse(helm.run("kubectl get pods -o yaml -l app.kubernetes.io/instance=" + release))
                .at("0.items")
                .items();
    }
}
