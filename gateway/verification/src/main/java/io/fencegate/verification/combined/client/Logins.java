package io.fencegate.verification.combined.client;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.login.LoginFile;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * The login files of a round. Each partition's application has a principal, whose secret may be rotated. Servers, commands
 * and checks use the operator's. There are no access rules.
 *
 * @param deployment has the files in its directory
 */
public record Logins(PackagedDeployment deployment) {
    /** Creates all files. */
    public void create() {
        deployment.run("credentials", credentials(), "add", "operator", "--client", operator());
        for (int index = 0; index < PartitionModel.COUNT; index++) {
            deployment.run("credentials", credentials(), "add", "app" + index, "--client", application(index));
        }
    }

    /** Returns the servers' credentials file. */
    public Path credentials() {
        return deployment.root().resolve("nodes.credentials");
    }

    /** Returns the operator's login file. */
    public Path operator() {
        return deployment.root().resolve("operator.login");
    }

    /** Returns the login file of a partition's application. */
    public Path application(final int partition) {
        return deployment.root().resolve("app" + partition + ".login");
    }

    ClientConfig operatorConfig(final String aeronDirectory) {
        try {
            return ClientConfig.of(aeronDirectory).withLogin(LoginFile.read(operator()));
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
