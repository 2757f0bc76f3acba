package io.fencegate.verification.pods;

import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.pods.kubernetes.Manifest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Release ba6cda11, which has no image, {@code init}, probes or proxy, and reads no settings from its environment.
 *
 * @param checkout where it is built
 */
record EarlierRelease(Path checkout) {
    static final String COMMIT = "ba6cda11";

    /** For a shell in a pod. Its clients otherwise expect the sequencer's responses on loopback. */
    static final String CLIENT_OPTIONS = " --set \"client.sequencer.egress=aeron:udp?endpoint=$HOSTNAME:0\"";

    private static final String PREFIX = "FENCEGATE_";
    private static final String JVM_ARGS = PREFIX + "JVM_ARGS";
    private static final Set<String> LATER_SETTINGS = Set.of("metrics.listen", "bind.address", "sequencer.log.budget");

    /** Its member 0 creates the journal. */
    private static final String START = """
            node=${HOSTNAME##*-}
            [ "$0-$node" != gateway-0 ] || set -- --floor 0
            exec fencegate "$0" --node "$node" --dir /var/lib/fencegate "$@"
            """;

    /** Where its files replace those of the image. */
    private static final Map<String, String> FILES = Map.of(
            "fencegate", "/opt/fencegate/bin/fencegate",
            "gateway/app/target/lib", "/opt/fencegate/lib",
            "tuning", "/opt/fencegate/tuning");

    boolean isBuilt() {
        return Files.exists(checkout.resolve("gateway/app/target/launcher.stamp"));
    }

    /** Builds it from the history of another checkout. */
    void build(final Path from) {
        Shell.run("mkdir", "-p", checkout.toString());
        Shell.run(from.resolve("gateway/verification/released/build").toString(), checkout.toString(), COMMIT);
    }

    /** Returns manifests that run this release on the chart's volumes, names and Secrets, with the same settings. */
    List<Manifest> translate(final List<Manifest> manifests) {
        return manifests.stream()
                .filter(manifest -> !manifest.text("kind").equals("Deployment"))
                .map(manifest -> manifest.text("kind").equals("StatefulSet")
                        ? manifest.with("spec.template.spec", translatePod(manifest.get("spec.template.spec")))
                        : manifest)
                .toList();
    }

    private Manifest translatePod(final Manifest original) {
        Manifest pod = original.with("initContainers", null);
        Manifest container = pod.list("containers").get(0);
        container = container
                .with("command", List.of("sh", "-c", START))
                .with("args", container.texts("args").subList(0, 1))
                .with("env", List.of(Map.of("name", JVM_ARGS, "value", jvmArgs(container))))
                .with("startupProbe", null)
                .with("livenessProbe", null)
                .with("readinessProbe", null);
        for (final Map.Entry<String, String> file : FILES.entrySet()) {
            final String source = checkout.resolve(file.getKey()).toString();
            pod = pod.plus("volumes", Map.of("name", file.getKey(), "hostPath", Map.of("path", source)));
            container = container.plus(
                    "volumeMounts", Map.of("name", file.getKey(), "mountPath", file.getValue(), "readOnly", true));
        }
        return pod.with("containers", List.of(container));
    }

    /** Turns the variables into system properties. */
    private static String jvmArgs(final Manifest container) {
        final List<String> args = new ArrayList<>();
        for (final Manifest variable : container.list("env")) {
            final String name = variable.text("name");
            final String setting =
                    name.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '.');
            if (name.equals(JVM_ARGS)) {
                args.add(variable.text("value"));
            } else if (!LATER_SETTINGS.contains(setting)) {
                args.add("-Dfencegate." + setting + "=" + variable.text("value"));
            }
        }
        return String.join(" ", args);
    }
}
