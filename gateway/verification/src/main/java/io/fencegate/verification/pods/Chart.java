package io.fencegate.verification.pods;

import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.EnvironmentSettings;
import io.fencegate.assembly.config.Settings;
import io.fencegate.verification.container.ContainerLaunch;
import io.fencegate.verification.container.OciImage;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.workload.ClusterWorkload;
import io.fencegate.verification.pods.kubernetes.Cluster;
import io.fencegate.verification.pods.kubernetes.Manifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What an operator gives to Kubernetes.
 *
 * @param secrets the output of the image's {@code create-secrets}
 * @param manifests the output of {@code helm template}
 * @param serverManifests the same with {@code mode=server}
 */
record Chart(List<Manifest> secrets, List<Manifest> manifests, List<Manifest> serverManifests) {
    /** The name of the Helm release. */
    static final String NAME = "fg";

    static final String SEQUENCER = NAME + "-sequencer";
    static final String GATEWAY = NAME + "-gateway-0";
    static final String SERVER = NAME + "-server";
    static final String PROXY = NAME + "-proxy";

    /** The value of {@code sequencer.log.budget}. It is two of the shortest log segments. */
    static final long LOG_BUDGET = 2 << 20;

    /** With the default lengths, a light load would never lead to a snapshot or a purge. */
    private static final String VALUES = """
            networkPolicy:
              clients: [{ipBlock: {cidr: %1$s/32}}]
            sequencer:
              jvmArgs: "%2$s"
              settings: {sequencer.snapshot.length: 512k, sequencer.log.budget: "%3$s"}
            gateway:
              jvmArgs: "%2$s"
              settings:
                gateway.snapshot.length: 1m
                gateway.log.budget: 4m
                journal.segment.length: 4m
                fences.capacity: %4$s
            proxy:
              jvmArgs: "%2$s"
            """;

    /** Returns why the chart cannot be rendered or the image built here, or null if they can. */
    static String obstacle() {
        for (final String program : List.of("helm", "openssl", "dpkg-query", "setpriv", "chroot")) {
            if (!Shell.tryRun("sh", "-c", "command -v " + program)) {
                return program + " is not on the PATH";
            }
        }
        return null;
    }

    /** Renders a checkout's chart, and saves the values and the manifests in a directory. */
    static Chart render(final Path checkout, final OciImage image, final Network network, final Path directory) {
        try {
            final Path values = Files.writeString(
                    directory.resolve("values.yaml"),
                    VALUES.formatted(
                            network.address(Network.CLIENTS),
                            Installation.QUICK_FLAGS,
                            LOG_BUDGET,
                            ClusterWorkload.FENCES));
            final String chart =
                    checkout.resolve(OciImage.SOURCES).resolve("chart").toString();
            final List<String> helm =
                    List.of("helm", "template", NAME, chart, "--namespace=" + Cluster.NAMESPACE, "--values=" + values);
            final List<String> helmForServers = new ArrayList<>(helm);
            helmForServers.add("--set=mode=server");
            final List<String> createSecrets = new ContainerLaunch(image)
                    .entrypoint(List.of("create-secrets"))
                    .command(List.of("--kubernetes", NAME));
            return new Chart(
                    outputOf(createSecrets, directory.resolve("secrets.yaml")),
                    outputOf(helm, directory.resolve("manifests.yaml")),
                    outputOf(helmForServers, directory.resolve("server-manifests.yaml")));
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the settings of the containers that run the proxy, in one of the two modes. */
    Configuration proxySettings(final boolean isServer) {
        final Map<String, String> variables = (isServer ? serverManifests : manifests)
                .stream()
                        .filter(manifest -> manifest.text("metadata.name").equals(isServer ? SERVER : PROXY))
                        .flatMap(manifest -> manifest.list("spec.template.spec.containers").stream())
                        .flatMap(container -> container.list("env").stream())
                        .collect(Collectors.toMap(
                                variable -> variable.text("name"), variable -> variable.text("value")));
        return ClusterSettings.apply(Configuration.of(Settings.own(), new EnvironmentSettings(variables).sources()));
    }

    private static List<Manifest> outputOf(final List<String> command, final Path file) throws IOException {
        final List<String> redirected = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" >\"$0\"", file.toString()));
        redirected.addAll(command);
        Shell.run(redirected.toArray(String[]::new));
        return Manifest.parse(Files.readString(file));
    }
}
