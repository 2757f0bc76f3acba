package io.fencegate.verification.container;

import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;

/** etcd, kube-apiserver and the controllers that create pods, on loopback. There are no nodes, so no pod runs. */
final class ControlPlane implements AutoCloseable {
    private static final String KUBECONFIG = """
            apiVersion: v1
            kind: Config
            clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: apiserver.crt}}]
            users: [{name: test, user: {token: "%s"}}]
            contexts: [{name: test, context: {cluster: test, user: test, namespace: test}}]
            current-context: test
            """;

    private final Deque<Program> programs = new ArrayDeque<>();
    private int port;

    /** Starts the servers, and points {@code helm} at them and at the namespace {@code test}. */
    void start(final Helm helm) throws IOException, InterruptedException {
        final String token = UUID.randomUUID().toString();
        Files.writeString(helm.directory().resolve("tokens"), token + ",test,test,system:masters\n");
        helm.run("openssl genrsa -out accounts.key 2048");

        // A socket file needs no free port. etcd wants its name to look like HOST:PORT.
        programs.push(helm.start("etcd --data-dir etcd --listen-client-urls unix://etcd:1 --advertise-client-urls"
                + " unix://etcd:1 --listen-peer-urls unix://peer:1 --initial-advertise-peer-urls unix://peer:1"
                + " --initial-cluster default=unix://peer:1"));
        port = TestPorts.free();
        Files.writeString(helm.directory().resolve("kubeconfig"), KUBECONFIG.formatted(port, token));
        final Program server = helm.start("kube-apiserver --etcd-servers unix://etcd:1 --cert-dir ."
                + " --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --secure-port " + port
                + " --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/24"
                + " --token-auth-file tokens --authorization-mode RBAC --service-account-issuer test"
                + " --service-account-key-file accounts.key --service-account-signing-key-file accounts.key");
        programs.push(server);
        Await.slowlyUntil(() -> server.err().contains("Serving securely"), programs::toString);
        Await.slowlyUntil(() -> helm.start("kubectl get --raw /readyz").exitCode() == 0, programs::toString);
        programs.push(helm.start("kube-controller-manager --kubeconfig kubeconfig --secure-port 0 --leader-elect=false"
                + " --controllers statefulset,deployment,replicaset,serviceaccount,disruption"));
    }

    /** Runs the command of the chart's updater on this host, with its service account and its files in {@code state}. */
    Program startUpdater(final Helm helm, final String name, final Path state)
            throws IOException, InterruptedException {
        Files.writeString(
                state.resolve("token"), helm.run("kubectl create token " + name).strip());
        Files.writeString(state.resolve("namespace"), "test");
        Files.copy(helm.directory().resolve("apiserver.crt"), state.resolve("ca.crt"));
        final Node container =
                Node.parse(helm.run("kubectl get deployment -o yaml " + name)).at("0.spec.template.spec.containers.0");
        final List<String> command = new ArrayList<>(container.at("command").texts());
        command.replaceAll(word -> word.replace("$$", "$"));
        container.at("args").texts().forEach(word -> command.add(word.startsWith("/") ? state.toString() : word));
        final ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().merge("PATH", state.toString(), (path, first) -> first + ":" + path);
        builder.environment().put("KUBERNETES_SERVICE_HOST", "127.0.0.1");
        builder.environment().put("KUBERNETES_SERVICE_PORT", Integer.toString(port));
        return Program.start(builder, state);
    }

    @Override
    public void close() {
        programs.forEach(Program::close);
    }
}
