package io.fencegate.verification.pods.kubernetes;

import io.fencegate.verification.container.OciImage;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.host.Network;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs the manifests of one namespace. It makes progress only in {@link #sync}. The caller must be in private mount and
 * network namespaces, where it resolves the pods' names too. Not thread-safe.
 */
public final class Cluster {
    /** The namespace. */
    public static final String NAMESPACE = "locks";

    /** A pod's name resolves for others only once its server has started, or after this time. */
    private static final long NAME_DELAY_NS = TimeUnit.SECONDS.toNanos(15);

    private final Map<String, Workload> workloads = new LinkedHashMap<>();
    private final Map<String, Manifest> services = new HashMap<>();
    private final Map<String, Manifest> policies = new HashMap<>();
    private final Node node;
    private final HostsFile hosts;
    private List<Pod> known = List.of();
    private String records = "";

    /**
     * Creates an empty namespace.
     *
     * @param root a new directory for its volumes and logs
     * @param onRestart receives a description of each exit that leads to a restart
     */
    public Cluster(final OciImage image, final Network network, final Path root, final Consumer<String> onRestart) {
        node = new Node(image, network, new Volumes(root.resolve("volumes")), root, onRestart);
        hosts = new HostsFile(root.resolve("hosts"), "");
        Shell.run("mount", "--bind", hosts.path().toString(), "/etc/hosts");
    }

    static String domainOf(final String service) {
        return service + "." + NAMESPACE + ".svc.cluster.local";
    }

    /** Creates objects. */
    public void apply(final List<Manifest> manifests) {
        for (final Manifest manifest : manifests) {
            if ("updater".equals(manifest.map("metadata.labels").get("app.kubernetes.io/component"))) {
                // It needs an API server, and no pod template changes here.
                continue;
            }
            final String name = manifest.text("metadata.name");
            switch (manifest.text("kind")) {
                case "Secret" -> node.volumes().addSecret(manifest);
                case "Service" -> services.put(name, manifest);
                case "NetworkPolicy" -> policies.put(name, manifest);
                case "StatefulSet", "Deployment" -> workloads.put(name, new Workload(node, manifest));
                case "PodDisruptionBudget" -> {
                    // Nothing here evicts a pod.
                }
                default -> throw Manifest.unsupported("the kind " + manifest.text("kind"));
            }
        }
    }

    /** Runs the controllers and the kubelet once. A container's failure is thrown as a VIOLATION. */
    public void sync() {
        workloads.values().forEach(Workload::sync);
        final List<Pod> pods = pods();
        final String current = pods.stream()
                .filter(this::isPublished)
                .map(pod -> pod.address() + " " + pod.domainName() + "\n")
                .collect(Collectors.joining());
        final boolean hasOtherPods = !pods.equals(known);
        if (hasOtherPods) {
            NetworkPolicies.enforce(policies.values(), pods);
        }
        if (hasOtherPods || !current.equals(records)) {
            hosts.publish(current);
            pods.forEach(pod -> pod.hosts().publish(current));
        }
        known = pods;
        records = current;
        pods.forEach(Pod::sync);
    }

    private boolean isPublished(final Pod pod) {
        return (pod.hasStarted() || pod.ageNs() > NAME_DELAY_NS)
                && services.values().stream()
                        .anyMatch(service ->
                                "None".equals(service.get("spec.clusterIP").value())
                                        && pod.domainName().endsWith("." + domainOf(service.text("metadata.name")))
                                        && pod.matches(service.map("spec.selector"))
                                        && (pod.isReady() || service.is("spec.publishNotReadyAddresses")));
    }

    /** Returns where a Service sends the connections to its first port: to its ready pods. */
    public List<InetSocketAddress> endpoints(final String name) {
        final Manifest service = services.get(name);
        if (service == null) {
            return List.of();
        }
        final String port = service.list("spec.ports").get(0).text("targetPort");
        return pods().stream()
                .filter(pod -> pod.isReady() && pod.matches(service.map("spec.selector")))
                .map(pod -> new InetSocketAddress(pod.address(), pod.port(port)))
                .toList();
    }

    /** Returns whether every workload is rolled out. */
    public boolean isRolledOut() {
        return workloads.values().stream().allMatch(Workload::isRolledOut);
    }

    /** Returns a StatefulSet or a Deployment. */
    public Workload workload(final String name) {
        if (!workloads.containsKey(name)) {
            throw Manifest.unsupported("a chart without the workload " + name);
        }
        return workloads.get(name);
    }

    /** Returns all pods that exist. */
    public List<Pod> pods() {
        return workloads.values().stream()
                .flatMap(workload -> workload.pods().stream())
                .toList();
    }

    /** Returns one value of a Secret. */
    public byte[] secret(final String name, final String key) {
        return node.volumes().secret(name, key);
    }

    /** Creates no more pods. */
    public void freeze() {
        for (final Workload workload : workloads.values()) {
            for (int ordinal = 0; ordinal < workload.size(); ordinal++) {
                workload.schedule(ordinal, false);
            }
        }
    }
}
