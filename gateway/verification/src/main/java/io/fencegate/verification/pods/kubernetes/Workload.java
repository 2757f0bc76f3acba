package io.fencegate.verification.pods.kubernetes;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The controller of a StatefulSet or a Deployment whose template does not change. Not thread-safe. */
public final class Workload {
    private final Node node;
    private final Pod[] pods;
    private final Set<Integer> unscheduled = new HashSet<>();
    private final boolean isStateful;
    private final Manifest manifest;

    Workload(final Node node, final Manifest manifest) {
        this.node = node;
        this.manifest = manifest;
        isStateful = manifest.text("kind").equals("StatefulSet");
        pods = new Pod[manifest.number("spec.replicas", 1)];
        if (isStateful
                && (!manifest.text("spec.podManagementPolicy").equals("Parallel")
                        || !manifest.text("spec.updateStrategy.type").equals("OnDelete"))) {
            throw Manifest.unsupported("a StatefulSet with ordered starts, or one that the updater does not roll");
        }
    }

    /** Creates the missing pods. */
    void sync() {
        for (int ordinal = 0; ordinal < pods.length; ordinal++) {
            if ((pods[ordinal] == null || pods[ordinal].isGone()) && !unscheduled.contains(ordinal)) {
                final String domain = isStateful ? Cluster.domainOf(manifest.text("spec.serviceName")) : null;
                pods[ordinal] = new Pod(node, podName(ordinal), domain, template(), claims(ordinal));
            }
        }
    }

    /** Returns whether all pods are available, as {@code kubectl rollout status} awaits. */
    public boolean isRolledOut() {
        final int seconds = manifest.number("spec.minReadySeconds", 0);
        return Arrays.stream(pods).allMatch(pod -> pod != null && pod.hasBeenReadyFor(seconds));
    }

    /** Sets whether a pod that is gone gets a successor. One that does not is like a pod whose machine is down. */
    public void schedule(final int ordinal, final boolean isScheduled) {
        if (isScheduled) {
            unscheduled.remove(ordinal);
        } else {
            unscheduled.add(ordinal);
        }
    }

    /** Deletes the persistent volumes of a pod that is gone. */
    public void deleteClaims(final int ordinal) {
        claims(ordinal).values().forEach(node.volumes()::deleteClaim);
    }

    /** Returns the number of replicas. */
    public int size() {
        return pods.length;
    }

    /** Returns the newest pod with an ordinal, which may be gone. */
    public Pod pod(final int ordinal) {
        return pods[ordinal];
    }

    /** Returns the pods that exist. */
    public List<Pod> pods() {
        return Arrays.stream(pods).filter(pod -> pod != null && !pod.isGone()).toList();
    }

    private Manifest template() {
        return manifest.get("spec.template");
    }

    /** The name of a Deployment's pod has no ordinal. */
    private String podName(final int ordinal) {
        return manifest.text("metadata.name") + "-"
                + (isStateful ? Integer.toString(ordinal) : "x" + (char) ('a' + ordinal));
    }

    private Map<String, String> claims(final int ordinal) {
        final Map<String, String> claims = new HashMap<>();
        for (final Manifest claim : manifest.list("spec.volumeClaimTemplates")) {
            claims.put(claim.text("metadata.name"), claim.text("metadata.name") + "-" + podName(ordinal));
        }
        return claims;
    }
}
