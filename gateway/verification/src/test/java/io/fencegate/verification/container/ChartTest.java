package io.fencegate.verification.container;

import static io.fencegate.verification.container.Program.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.EnvironmentSettings;
import io.fencegate.assembly.config.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the Helm chart. */
@Tag("system")
final class ChartTest {
    private Helm helm;

    @BeforeEach
    void findHelm(@TempDir final Path directory) {
        Program.assumeInstalled("helm");
        helm = new Helm(directory);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "proxy.tls.clientCertificates=true",
                "mode=server,gateway.replicas=5",
                "mode=server,gateway.replicas=1",
                "sequencer.replicas=1,gateway.replicas=1,gateway.pinnedCores=2,bindAddress=::",
                "sequencer.replicas=5,gateway.replicas=5,gateway.partitions=2,antiAffinity=none",
                "logins.enabled=false,proxy.tls.enabled=false,proxy.insecure=true,gateway.maintenance=true"
            })
    void everyContainerGetsValidSettings(final String values) throws Exception {
        helm.run("helm lint --strict CHART --set " + values);
        int checked = 0;
        for (final Node object : render("--set " + values)) {
            final List<Node> containers =
                    new ArrayList<>(object.at("spec.template.spec.containers").items());
            containers.addAll(object.at("spec.template.spec.initContainers").items());
            for (final Node container : containers) {
                final Map<String, String> variables = environment(container);
                variables.remove("FENCEGATE_PROFILE");
                final EnvironmentSettings settings = new EnvironmentSettings(variables);
                assertEquals(variables.size(), settings.sources().size(), variables::toString);
                Configuration.of(Settings.own(), settings.sources());
                checked++;
            }
        }
        final int ofServers = values.contains("gateway.replicas=1") ? 1 : 2;
        assertTrue(checked >= (values.contains("mode=server") ? ofServers : 3), "containers=" + checked);
    }

    @Test
    void onlyTheServersGetTheLoginsAndOnlyTheProxyTheTlsKey() throws Exception {
        final List<Node> objects = render("--set secrets.tls=issued");

        final List<String> servers = List.of("a-seal", "a-credentials", "a-logins");
        assertEquals(servers, secrets(find(objects, "StatefulSet", "a-sequencer")));
        assertEquals(servers, secrets(find(objects, "StatefulSet", "a-gateway-0")));
        assertEquals(List.of("a-seal", "issued"), secrets(find(objects, "Deployment", "a-proxy")));
        assertFalse(objects.stream().anyMatch(object -> object.text("kind").equals("Secret")));
    }

    @Test
    void eachPartitionHasItsOwnMembersBudgetAndPolicy() throws Exception {
        final List<Node> objects = render("--namespace n --set gateway.partitions=2");

        final Node second = find(objects, "StatefulSet", "a-gateway-1");
        final Map<String, String> variables = environment(second.at("spec.template.spec.containers.0"));
        assertEquals("1/2", variables.get("FENCEGATE_GATEWAY_PARTITION"));
        assertTrue(
                variables.get("FENCEGATE_GATEWAY_MEMBERS").startsWith("a-gateway-1-0.a-gateway.n.svc.cluster.local:"));
        assertEquals(variables, environment(second.at("spec.template.spec.initContainers.0")));
        final Node pods = second.at("spec.selector");
        assertContains(pods.toString(), "partition=1");
        assertEquals(pods, find(objects, "PodDisruptionBudget", "a-gateway-1").at("spec.selector"));
        assertEquals(
                pods,
                second.at("spec.template.spec.affinity.podAntiAffinity")
                        .at("requiredDuringSchedulingIgnoredDuringExecution.0.labelSelector"));
        final Node policy = find(objects, "NetworkPolicy", "a-gateway-1").at("spec");
        assertEquals(pods, policy.at("podSelector"));
        assertEquals(
                List.of(pods),
                policy.at("ingress").items().stream()
                        .filter(rule -> rule.text("ports").contains("13145"))
                        .map(rule -> rule.at("from.0.podSelector"))
                        .toList());
    }

    @Test
    void thePrintedCertificateCoversThePrintedHost() throws Exception {
        final String notes = helm.run("helm install a CHART --namespace n --dry-run=client");
        final String host = notes.replaceFirst("(?s).*Redis clients connect to ([^:]+):.*", "$1");

        assertEquals("a-proxy.n.svc", host);
        assertContains(notes.replaceFirst("(?s).*--kubernetes a( [^|]*)\\|.*", "$1"), " " + host + " ");
    }

    @Test
    void onlyTheUpdaterReplacesTheMembersOfACluster() throws Exception {
        final List<Node> objects = render("--set gateway.partitions=2,sequencer.maintenance=true");

        for (final String name : List.of("a-sequencer", "a-gateway-0", "a-gateway-1")) {
            assertEquals("OnDelete", find(objects, "StatefulSet", name).text("spec.updateStrategy.type"));
        }
        final List<String> arguments = find(objects, "Deployment", "a-updater")
                .at("spec.template.spec.containers.0.args")
                .texts();
        assertEquals(List.of("a-gateway-0", "a-gateway-1"), arguments.subList(3, arguments.size()));
        assertFalse(render("--set sequencer.replicas=1,gateway.replicas=1")
                .toString()
                .contains("updater"));
    }

    @Test
    void theModeServerHasOneStatefulSetWithTheSettingsOfAllRoles() throws Exception {
        final List<Node> objects = render("--namespace n --set mode=server,sequencer.settings.sequencer.log.budget=1g"
                + ",gateway.settings.journal.retain.length=20g");

        assertEquals(
                List.of("a-server", "a-updater"),
                objects.stream()
                        .filter(object -> object.at("spec.template").value() != null)
                        .map(object -> object.text("metadata.name"))
                        .sorted()
                        .toList());
        final Node servers = find(objects, "StatefulSet", "a-server");
        final Map<String, String> variables = environment(servers.at("spec.template.spec.containers.0"));
        assertTrue(variables.get("FENCEGATE_CLUSTER_MEMBERS").startsWith("a-server-0.a-server.n.svc.cluster.local,"));
        assertEquals("1g", variables.get("FENCEGATE_SEQUENCER_LOG_BUDGET"));
        assertEquals("20g", variables.get("FENCEGATE_JOURNAL_RETAIN_LENGTH"));
        assertEquals("true", variables.get("FENCEGATE_PROXY_LOGIN_REQUIRED"));
        assertEquals(List.of("a-seal", "a-credentials", "a-logins", "a-tls"), secrets(servers));
        assertEquals(
                servers.at("spec.selector.matchLabels"),
                find(objects, "Service", "a-proxy").at("spec.selector"));
    }

    @ParameterizedTest
    @CsvSource({"server, a-server", "roles, a-sequencer"})
    void onlyTheServersReachEachOthersControlPort(final String mode, final String name) throws Exception {
        final Node policy =
                find(render("--set mode=" + mode), "NetworkPolicy", name).at("spec");

        assertEquals(
                List.of(policy.at("podSelector")),
                policy.at("ingress").items().stream()
                        .filter(rule -> rule.text("ports").contains("13112"))
                        .flatMap(rule -> rule.at("from").items().stream())
                        .map(peer -> peer.at("podSelector"))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"mode=server", "mode=roles", "gateway.replicas=1"})
    void thePodMonitorScrapesEveryMetricsPort(final String values) throws Exception {
        assertFalse(render("--set " + values).toString().contains("PodMonitor"));
        final List<Node> objects = render("--set networkPolicy.enabled=false,podMonitor.enabled=true"
                + ",podMonitor.labels.release=stack," + values);
        final Node monitor = find(objects, "PodMonitor", "a-metrics");
        assertEquals("stack", monitor.text("metadata.labels.release"));

        final Map<String, Node> endpoints = monitor.at("spec.podMetricsEndpoints").items().stream()
                .collect(Collectors.toMap(endpoint -> endpoint.text("port"), endpoint -> endpoint));
        int scraped = 0;
        for (final Node object : objects) {
            final Node pod = object.at("spec.template");
            final List<Node> containers =
                    new ArrayList<>(pod.at("spec.containers").items());
            containers.addAll(pod.at("spec.initContainers").items());
            for (final Node port : containers.stream()
                    .flatMap(container -> container.at("ports").items().stream())
                    .filter(port -> port.text("containerPort").matches("946[45]"))
                    .toList()) {
                assertContains(
                        endpoints.get(port.text("name")).text("relabelings"), "targetLabel=job, replacement=fencegate");
                assertTrue(pod.at("metadata.labels")
                        .entries()
                        .entrySet()
                        .containsAll(monitor.at("spec.selector.matchLabels")
                                .entries()
                                .entrySet()));
                scraped++;
            }
        }
        assertEquals(
                Map.of("mode=server", 1, "mode=roles", 3, "gateway.replicas=1", 4)
                        .get(values),
                scraped);
    }

    @Test
    void settingsArriveAsTheyWereWritten() throws Exception {
        Files.writeString(helm.directory().resolve("values.yaml"), """
                settings:
                  fences.capacity: 10000000
                  log.format: text
                gateway:
                  settings:
                    log: {format: json}
                    client.label: 'a "b" $(HOME)'
                    journal.retain.age: ""
                """);
        final Map<String, String> variables = environment(
                find(render("-f values.yaml"), "StatefulSet", "a-gateway-0").at("spec.template.spec.containers.0"));

        assertEquals("10000000", variables.get("FENCEGATE_FENCES_CAPACITY"));
        assertEquals("json", variables.get("FENCEGATE_LOG_FORMAT"));
        assertEquals("a \"b\" $$(HOME)", variables.get("FENCEGATE_CLIENT_LABEL"));
        assertEquals("\"\"", variables.get("FENCEGATE_JOURNAL_RETAIN_AGE"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    a --set gateway.replicas=2                      | 1, 3, 5
                    a --set gateway.replica=3                       | replica
                    a --set gateway.pinnedCores=1                   | must be 0 or at least 2
                    a --set proxy.tls.enabled=false                 | set proxy.insecure=true
                    a --set logins.enabled=false                    | set proxy.insecure=true
                    a --set proxy.sharedMemory=64Mi                 | at least 256Mi
                    a --set gateway.resources.limits.memory=256Mi   | at least 512Mi
                    a --set gateway.storage.size=10m                | size
                    a --set settings.journal.durability=disk        | which the chart decides
                    a --set gateway.settings.journal.directory=/tmp | which the chart decides
                    a --set settings.FENCEGATE_LOG_FORMAT=json      | not a setting's name
                    a --set image.repository=example.net/fg:1.0     | put the tag in image.tag
                    a --set gateway.replicas=1,settings.journal.durability=replicated | needs gateway.replicas=3 or 5
                    a --set mode=server,gateway.partitions=2        | use mode=roles
                    a --set mode=server,sequencer.maintenance=true  | set gateway.maintenance
                    a --set podMonitor.enabled=true                 | list it in networkPolicy.monitoring
                    a.b                                             | is part of host names
                    """)
    void badValuesAreRefused(final String arguments, final String error) throws Exception {
        assertContains(
                helm.start("helm template " + arguments.replaceFirst("( |$)", " CHART "))
                        .fail(),
                error);
    }

    private List<Node> render(final String options) throws Exception {
        return Node.parse(helm.run("helm template a CHART " + options)).items();
    }

    private static Node find(final List<Node> objects, final String kind, final String name) {
        return objects.stream()
                .filter(object -> object.text("kind").equals(kind)
                        && object.text("metadata.name").equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + kind + " " + name));
    }

    private static Map<String, String> environment(final Node container) {
        return container.at("env").items().stream()
                .collect(Collectors.toMap(variable -> variable.text("name"), variable -> variable.text("value")));
    }

    private static List<String> secrets(final Node workload) {
        return workload.at("spec.template.spec.volumes").items().stream()
                .filter(volume -> volume.at("secret").value() != null)
                .map(volume -> volume.text("secret.secretName"))
                .toList();
    }
}
