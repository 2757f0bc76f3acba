package io.fencegate.verification.container;

import static io.fencegate.verification.container.Program.assertContains;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Has Compose resolve a Compose file, and runs its services in one network namespace, each on an address of its own. */
@Tag("system")
@Timeout(1800)
final class ComposeIT {
    private static final String REDIS =
            "{ printf 'AUTH %s %s\\r\\n' $(tr : ' ' </etc/fencegate/logins/app.login); printf '%s\\r\\n' \"$@\" QUIT; } |"
                    + " openssl s_client -quiet -connect $0:7379 -CAfile /etc/fencegate/tls/tls.crt"
                    + " -verify_hostname $0 -verify_return_error";
    private static final String ROLES_PAGE = "docs/reference/role-procedures.md";
    private static final String BACK_UP = "rm -rf /tmp/backup && fencegate backup . /tmp/backup >&2"
            + " && tar -cS -C /tmp backup && rm -r /tmp/backup";
    private static final String RESTORE = "fencegate restore /tmp/backup --dir .";
    private static final String SPLIT =
            "fencegate journal split --partitions 2 --ends \"$0\" && mkdir old && mv gateway partition* old";
    private static final String KEEP_FIRST = "mv old/partition0/gateway .";
    private static final String PACK_SECOND = "tar -cS -C old/partition1 gateway";
    private static final int READS_MAX = 20;
    private static final String CHANNEL = "FENCEGATE_CLIENT_GATEWAY_CHANNEL";

    /** Up to ten JVMs share this host. */
    private static final Map<String, String> SMALL_HOST = Map.of(
            "FENCEGATE_JVM_ARGS", "-XX:TieredStopAtLevel=1 -Daeron.counters.buffer.length=1m",
            "FENCEGATE_JOURNAL_SEGMENT_LENGTH", "4m",
            "FENCEGATE_CLUSTER_LEADER_TIMEOUT", "5s");

    private static final List<String> GATEWAYS = List.of("gateway-0", "gateway-1", "gateway-2");

    private final Map<String, Container> containers = new LinkedHashMap<>();
    private final Map<String, Program> servers = new LinkedHashMap<>();
    private Map<String, Node> services;
    private Program network;
    private String operator = "sequencer-0";
    private String proxy = "proxy";

    @TempDir
    private Path directory;

    @AfterEach
    void kill() {
        servers.values().forEach(Program::close);
        if (network != null) {
            network.close();
        }
    }

    @Test
    void onlyTheProxyIsPublishedAndEveryRootIsReadOnly() throws Exception {
        resolve("compose.yaml");
        assertEquals(8, services.size());
        services.forEach((name, service) -> {
            assertEquals("true", service.text("read_only"), name);
            assertEquals(
                    name.equals("proxy") ? 1 : 0, service.at("ports").items().size(), name);
        });
    }

    @Test
    @Tag("full")
    void theServicesGoFromEmptyVolumesToServingWithLoginsAndTls() throws Exception {
        resolve("compose.yaml");
        final Image image = createAll();
        for (final String name : containers.keySet()) {
            launch(name);
        }
        Await.slowlyUntil(
                () -> servers.get(operator).toString().contains("fencegate server create"), servers::toString);
        exec(operator, List.of("fencegate", "server", "create")).succeed();
        start(List.of());
        for (final String name : List.of("sequencer-1", "gateway-1", "proxy")) {
            final List<String> test = services.get(name).at("healthcheck.test").texts();
            Await.slowlyUntil(() -> exec(name, test.subList(1, test.size())).exitCode() == 0, servers::toString);
        }

        allowAndWrite();

        backUpAndRestore(image);
        grow(image);
        stop(List.copyOf(servers.keySet()));
    }

    @Test
    @Tag("full")
    void theServersServeOnceTheClusterIsCreated() throws Exception {
        resolve("compose.server.yaml");
        operator = "server-0";
        proxy = "server-1";
        createAll();
        for (final String name : containers.keySet()) {
            // Here the services share their addresses, and so cannot all listen on 0.0.0.0.
            containers.get(name).environment(Map.of("FENCEGATE_PROXY_LISTEN", name + ":7379"));
            launch(name);
        }
        Await.slowlyUntil(
                () -> servers.get(operator).toString().contains("fencegate server create"), servers::toString);
        // For the same reason, the command cannot find its member by the address.
        exec(operator, List.of("fencegate", "server", "create", "--node", "hostname"))
                .succeed();
        start(List.of());

        final List<String> test = services.get(proxy).at("healthcheck.test").texts();
        Await.slowlyUntil(() -> exec(proxy, test.subList(1, test.size())).exitCode() == 0, servers::toString);
        allowAndWrite();
        Await.slowlyUntil(() -> exec(proxy, List.of("fencegate", "status")).exitCode() == 0, servers::toString);
        stop(List.copyOf(servers.keySet()));
    }

    private void resolve(final String file) throws Exception {
        Program.assumeInstalled("docker-compose");
        Files.copy(Image.SOURCES.resolve(file), directory.resolve("compose.yaml"));
        services = Node.parse(new Helm(directory).run("docker-compose config"))
                .at("0.services")
                .entries();
    }

    /** Creates the containers and their network, and runs the one that creates the secrets. */
    private Image createAll() throws Exception {
        Image.assumeSupported(directory);
        final Image image = Image.build(directory.resolve("image"));
        final StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
        for (final String name : services.keySet()) {
            hosts.append("127.0.1." + (containers.size() + 1) + " " + name + "\n");
            containers.put(name, create(image, name));
        }
        hosts.append("127.0.2.1 second-0\n127.0.2.2 second-1\n127.0.2.3 second-2\n");
        Files.writeString(directory.resolve("hosts"), hosts);
        containers.remove("secrets").start().succeed();
        network = image.container()
                .entrypoint(List.of("sh", "-c", "echo READY; sleep infinity"))
                .start();
        network.awaitReady();
        return image;
    }

    private void allowAndWrite() throws Exception {
        assertContains(redis("FG.ACQUIRE orders 600000"), "NOT_ALLOWED");
        exec(operator, List.of("fencegate", "sequencer", "access", "allow", "app", "", "acquire", "watch"))
                .succeed();
        final String ticket = redis("FG.ACQUIRE orders 600000").split("\r\n")[3];
        assertContains(redis("FG.APPEND " + ticket + " 0 hello", "FG.GET orders"), "\r\nhello\r\n");
    }

    /** Loses every member's volume, and follows the manual on Kubernetes. */
    private void backUpAndRestore(final Image image) throws Exception {
        assertContains(Files.readString(Image.ROOT.resolve("docs/operate/containers.md")), BACK_UP);
        assertContains(Files.readString(Image.ROOT.resolve("docs/operate/containers.md")), RESTORE);
        exec("gateway-0", List.of("sh", "-c", "(" + BACK_UP + ") >/tmp/backup.tar"))
                .succeed();
        stop(GATEWAYS);
        for (final String name : GATEWAYS) {
            Files.move(directory.resolve(name), directory.resolve(name + ".lost"));
            Container.newVolume(directory.resolve(name));
        }
        maintain(image, "gateway-0", "tar -x -C /tmp </tmp/backup.tar && " + RESTORE)
                .succeed();
        start(GATEWAYS);
        awaitRecord();
    }

    /** Follows the manual too. The name "orders" moves to the second partition. */
    private void grow(final Image image) throws Exception {
        assertContains(Files.readString(Image.ROOT.resolve(ROLES_PAGE)), SPLIT, KEEP_FIRST, PACK_SECOND);
        awaitEqualJournals();
        stop(List.of("proxy"));
        stop(GATEWAYS);
        final StringJoiner ends = new StringJoiner(",");
        for (final String name : GATEWAYS) {
            final String refusal = maintain(image, name, "fencegate journal split --partitions 2")
                    .fail();
            ends.add(refusal.replaceFirst("(?s).* ends=([^;]*);.*", "$1"));
        }
        for (final String name : GATEWAYS) {
            maintain(image, name, SPLIT, ends.toString()).succeed();
            final String second = name.replace("gateway", "second");
            final String service = new Yaml().dump(services.get(name).value());
            services.put(
                    second, Node.parse(service.replace("gateway-", "second-")).at("0"));
            containers.put(second, create(image, second).environment(Map.of("FENCEGATE_GATEWAY_PARTITION", "1/2")));
            containers.get(name).environment(Map.of("FENCEGATE_GATEWAY_PARTITION", "0/2"));
        }
        maintain(image, "gateway-0", KEEP_FIRST + " && " + PACK_SECOND + " >/tmp/moved.tar")
                .succeed();
        Files.move(directory.resolve("gateway-0.tmp/moved.tar"), directory.resolve("second-0.tmp/moved.tar"));
        maintain(image, "second-0", "tar -x </tmp/moved.tar").succeed();

        final String first = services.get("proxy").text("environment." + CHANNEL);
        containers.get("proxy").environment(Map.of(CHANNEL, first + ";" + first.replace("gateway-", "second-")));
        start(List.of("gateway-0", "gateway-1", "gateway-2", "second-0", "second-1", "second-2", "proxy"));
        awaitRecord();
    }

    /** The first read after a restore gets GATEWAY_WENT_BACK, and one may time out while the proxy reconnects. */
    private void awaitRecord() throws Exception {
        final List<String> replies = new ArrayList<>();
        do {
            assertTrue(replies.size() < READS_MAX, () -> replies + "\n" + servers);
            replies.add(redis("FG.GET orders"));
        } while (!replies.get(replies.size() - 1).contains("\r\nhello\r\n"));
    }

    private void awaitEqualJournals() {
        Await.slowlyUntil(
                () -> {
                    final Set<String> digests = new HashSet<>();
                    for (final String name : GATEWAYS) {
                        final String digest = exec(name, List.of("fencegate", "journal", "digest", "."))
                                .succeed();
                        digests.add(digest.replaceFirst("(?s).*positionLast=(\\d+).*", "$1"));
                    }
                    return digests.size() == 1;
                },
                servers::toString);
    }

    /** Runs a script on the volumes of a service that is stopped. */
    private Program maintain(final Image image, final String name, final String script, final String... arguments)
            throws IOException {
        return create(image, name)
                .networkOf(network)
                .entrypoint(List.of("sh", "-c", script))
                .start(arguments);
    }

    private void start(final List<String> names) throws IOException {
        for (final String name : names) {
            launch(name);
        }
        for (final Program server : servers.values()) {
            assertDoesNotThrow(server::awaitReady, servers::toString);
        }
    }

    private void launch(final String name) throws IOException {
        final String[] command = words(services.get(name).at("command")).toArray(String[]::new);
        servers.put(name, containers.get(name).networkOf(network).start(command));
    }

    private void stop(final List<String> names) throws InterruptedException {
        names.forEach(name -> Container.processOne(servers.get(name)).destroy());
        for (final String name : names) {
            servers.remove(name).succeed();
        }
    }

    private Container create(final Image image, final String name) throws IOException {
        final Node service = services.get(name);
        final Container container = image.container()
                .environment(SMALL_HOST)
                .hostname(service.text("hostname"))
                .mount(directory.resolve("hosts"), "/etc/hosts", true)
                .mount(Container.newVolume(directory.resolve(name + ".tmp")), "/tmp", false);
        if (service.at("entrypoint").value() != null) {
            container.entrypoint(words(service.at("entrypoint")));
        }
        service.at("environment")
                .entries()
                .forEach((key, value) -> container.environment(Map.of(key, value.toString())));
        for (final Node volume : service.at("volumes").items()) {
            container.mount(
                    Container.newVolume(directory.resolve(volume.text("source"))),
                    volume.text("target"),
                    volume.text("read_only").equals("true"));
        }
        return container;
    }

    /** Compose prints a dollar sign escaped. */
    private static List<String> words(final Node command) {
        return command.texts().stream().map(word -> word.replace("$$", "$")).toList();
    }

    private String redis(final String... commands) throws Exception {
        final List<String> line = new ArrayList<>(List.of("sh", "-c", REDIS, proxy));
        line.addAll(List.of(commands));
        final Program client = exec(operator, line);
        client.exitCode();
        return client.out();
    }

    private Program exec(final String service, final List<String> command) throws IOException {
        return containers.get(service).exec(servers.get(service), command.toArray(String[]::new));
    }
}
