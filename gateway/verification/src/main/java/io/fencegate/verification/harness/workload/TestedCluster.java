package io.fencegate.verification.harness.workload;

import io.fencegate.client.ClientConfig;
import io.fencegate.verification.harness.client.ProxyTunnel;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.server.Metrics;
import io.fencegate.verification.harness.server.Role;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/** A cluster that a {@link ClusterRun} loads and checks. Its methods throw a VIOLATION if the product fails. */
public interface TestedCluster {
    /** The principal of the workload's clients. */
    String PRINCIPAL = "app";

    /** Returns the launcher of the clients' media driver, whose supervisor also watches the servers. */
    PackagedDeployment deployment();

    /** Takes empty disks to a cluster that serves {@link #PRINCIPAL}, by the steps of the manual. */
    void create();

    /** Returns the settings of a client that logs in, and reaches the current servers over UDP. */
    ClientConfig clientConfig(String aeronDirectory);

    /** Opens a tunnel that trusts the proxies' certificate, and logs in. */
    ProxyTunnel openTunnel();

    /** Returns the addresses of the proxies that are ready. */
    List<InetSocketAddress> proxies();

    /** Asks each server of a role that should be running for its metrics, in the order of the members. */
    List<Metrics> metrics(Role role);

    /** Waits until all servers are ready, and report that. */
    void awaitHealthy();

    /** Returns the journal of a gateway member. */
    Path journal(int member);

    /** Stops the servers with SIGTERM, this gateway member last, so that no election adds to some of the journals only. */
    void stop(int gatewayLeader);

    /** Returns a line about each server after a failure, and saves what else helps to diagnose it. */
    List<String> diagnose();

    /** Ends all servers. */
    void kill();
}
