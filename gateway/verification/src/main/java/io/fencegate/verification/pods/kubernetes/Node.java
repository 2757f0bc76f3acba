package io.fencegate.verification.pods.kubernetes;

import io.fencegate.verification.container.OciImage;
import io.fencegate.verification.harness.host.Network;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * What all pods share.
 *
 * @param image that of every container, whatever its manifest names
 * @param network gives each pod a namespace and an address
 * @param volumes the Secrets and persistent volumes
 * @param root the directory for the pods' files and logs
 * @param onRestart receives a description of each exit that leads to a restart
 */
record Node(OciImage image, Network network, Volumes volumes, Path root, Consumer<String> onRestart) {}
