package io.fencegate.verification.pods.kubernetes;

import io.fencegate.verification.container.ContainerLaunch;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.host.Network;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One pod, from its creation to its deletion, at an address that no other pod has had. Not thread-safe. */
public final class Pod {
    private static final int HTTP_TIMEOUT_SECONDS = 5;

    private final Node node;
    private final String name;
    private final String domainName;
    private final Manifest template;
    private final int host;
    private final Path directory;
    private final HostsFile hosts;
    private final Map<String, Path> volumes = new HashMap<>();
    private final List<PodContainer> containers = new ArrayList<>();
    private final long createdNs = System.nanoTime();
    private int current;
    private long unreadyNs = createdNs;
    private long stopDeadlineNs;
    private State state = State.RUNNING;

    private enum State {
        RUNNING,
        STOPPING,
        GONE
    }

    /**
     * Creates the network and the volumes. The first {@link #sync} starts a container.
     *
     * @param domain that of its headless Service, or null
     * @param claims the names of its persistent volumes, by the names that its containers use
     */
    Pod(
            final Node node,
            final String name,
            final String domain,
            final Manifest template,
            final Map<String, String> claims) {
        this.node = node;
        this.name = name;
        this.template = template;
        domainName = domain == null ? name : name + "." + domain;
        host = node.network().add();
        directory = node.root().resolve("pods").resolve(name + "." + host);
        hosts = new HostsFile(directory.resolve("hosts"), address() + " " + domainName + " " + name + "\n");
        final int fsGroup = template.number("spec.securityContext.fsGroup", Volumes.NO_GROUP);
        claims.forEach((volume, claim) -> volumes.put(volume, node.volumes().claim(claim, fsGroup)));
        for (final Manifest volume : template.list("spec.volumes")) {
            final String volumeName = volume.text("name");
            volumes.put(volumeName, node.volumes().create(volume, directory.resolve(volumeName), fsGroup));
        }
        if (template.list("spec.containers").size() != 1) {
            throw Manifest.unsupported("a pod with several containers");
        }
        template.list("spec.initContainers").forEach(container -> add(container, true));
        add(template.list("spec.containers").get(0), false);
    }

    private void add(final Manifest spec, final boolean isInit) {
        if (spec.has("restartPolicy") || spec.has("envFrom")) {
            throw Manifest.unsupported("a sidecar or envFrom");
        }
        final Manifest security = template.get("spec.securityContext");
        final int user = Integer.parseInt(security.text("runAsUser"));
        final int group = Integer.parseInt(security.text("runAsGroup"));
        final ContainerLaunch launch = new ContainerLaunch(node.image())
                // Each container has its own session, which the kernel schedules as a group.
                .through(Stream.concat(Stream.of("setsid"), Network.enter(host).stream())
                        .toList())
                .hostname(name)
                .user(user, group, security.number("fsGroup", group))
                .mount(hosts.path(), "/etc/hosts", true);
        for (final Manifest mount : spec.list("volumeMounts")) {
            mount.requireOnly("a volume mount", "name", "mountPath", "readOnly");
            launch.mount(volume(mount.text("name")), mount.text("mountPath"), mount.is("readOnly"));
        }
        final PodContainer.Site site =
                new PodContainer.Site(name, address(), node.root().resolve("log"), node.onRestart());
        containers.add(new PodContainer(spec, launch, site, isInit));
    }

    /** Does what is due, without blocking. */
    void sync() {
        final PodContainer container = containers.get(current);
        if (state == State.RUNNING) {
            container.sync();
            current += container.hasCompleted() ? 1 : 0;
        } else if (state == State.STOPPING && container.stop()) {
            remove();
        } else if (state == State.STOPPING && System.nanoTime() - stopDeadlineNs > 0) {
            throw Checks.violation(name + " did not stop within its grace period");
        }
        if (!isReady()) {
            unreadyNs = System.nanoTime();
        }
    }

    /** Begins a graceful stop, as {@code kubectl delete} does. */
    public void delete() {
        if (state == State.RUNNING) {
            state = State.STOPPING;
            stopDeadlineNs = System.nanoTime()
                    + TimeUnit.SECONDS.toNanos(template.number("spec.terminationGracePeriodSeconds", 30));
        }
    }

    /** Ends the pod at once, as the loss of its machine does. */
    public void kill() {
        if (state != State.GONE) {
            containers.get(current).kill();
            remove();
        }
    }

    private void remove() {
        state = State.GONE;
        node.network().remove(host);
        template.list("spec.volumes").stream()
                .filter(volume -> volume.has("emptyDir.medium"))
                .forEach(volume -> Shell.run(
                        "umount", "--lazy", volume(volume.text("name")).toString()));
    }

    /** Returns the command line that runs a program in its container, as {@code kubectl exec} does. */
    public List<String> exec(final String... program) {
        return server().exec(List.of(program));
    }

    /** Returns the body of a GET request to a named port, or an empty string if that fails. */
    public String get(final String portName, final String path) {
        return Probe.get(URI.create("http://" + address() + ":" + port(portName) + path), HTTP_TIMEOUT_SECONDS)
                .thenApply(HttpResponse::body)
                .exceptionally(failed -> "")
                .join();
    }

    /** Returns the directory of a volume, as the node sees it. */
    public Path volume(final String volumeName) {
        if (!volumes.containsKey(volumeName)) {
            throw Checks.violation(name + " has no volume " + volumeName);
        }
        return volumes.get(volumeName);
    }

    /** Returns its IP address. */
    public String address() {
        return node.network().address(host);
    }

    /** Returns the address from which its probes come. */
    String kubeletAddress() {
        return node.network().address(Network.CLIENTS);
    }

    /** Returns whether it is ready, and not being deleted. */
    public boolean isReady() {
        return state == State.RUNNING && server().isReady();
    }

    /** Returns whether it has ended. */
    public boolean isGone() {
        return state == State.GONE;
    }

    boolean hasBeenReadyFor(final int seconds) {
        return isReady() && System.nanoTime() - unreadyNs >= TimeUnit.SECONDS.toNanos(seconds);
    }

    boolean hasStarted() {
        return server().hasStarted();
    }

    long ageNs() {
        return System.nanoTime() - createdNs;
    }

    /** Returns whether it has all of some labels. */
    boolean matches(final Map<String, String> labels) {
        return template.map("metadata.labels").entrySet().containsAll(labels.entrySet());
    }

    int port(final String portName) {
        return server().port(portName);
    }

    String domainName() {
        return domainName;
    }

    HostsFile hosts() {
        return hosts;
    }

    int host() {
        return host;
    }

    private PodContainer server() {
        return containers.get(containers.size() - 1);
    }

    @Override
    public String toString() {
        return address() + " " + state + " " + containers.get(current);
    }
}
