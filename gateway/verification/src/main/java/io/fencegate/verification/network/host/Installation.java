package io.fencegate.verification.network.host;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.verification.harness.Shell;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A copy of the built product, laid out as the distribution is, so that a rebuild of the checkout cannot disturb a run. */
public final class Installation {
    private final Path home;
    private final String jvmFlags;

    /** Copies launcher, jars and profiles of this checkout into a new directory. */
    public Installation(final Path home) {
        this(home, checkout(), "");
    }

    /** Copies launcher, jars and profiles of a built checkout into a new directory, to be run with further JVM flags. */
    public Installation(final Path home, final Path checkout, final String jvmFlags) {
        this.home = home;
        this.jvmFlags = jvmFlags;
        Shell.run(
                "install",
                "-D",
                "-t",
                home.resolve("bin").toString(),
                checkout.resolve("fencegate").toString());
        Shell.run("cp", "-r", checkout.resolve("gateway/app/target/lib").toString(), home.toString());
        Shell.run(
                "mkdir", home.resolve("tuning").toString(), home.resolve("tmp").toString());
        Shell.run(
                "cp",
                "-r",
                checkout.resolve("tuning/jvm").toString(),
                checkout.resolve("tuning/profiles").toString(),
                home.resolve("tuning").toString());
        // The first start builds the class data archive that all later starts share.
        Shell.run(command(List.of(), List.of("--version")).toArray(String[]::new));
    }

    /** Returns the command line that runs the launcher with further environment variables. */
    public List<String> command(final List<String> environment, final List<String> args) {
        final Path temporary = home.resolve("tmp");
        final List<String> command = new ArrayList<>(List.of(
                "env",
                "--chdir=" + temporary,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "FENCEGATE_CACHE=" + home.resolve("cache"),
                "FENCEGATE_JVM_ARGS=-Djava.io.tmpdir=" + temporary + " " + jvmFlags + " "
                        + System.getenv().getOrDefault("FENCEGATE_JVM_ARGS", "")));
        command.addAll(environment);
        command.add(home.resolve("bin/fencegate").toString());
        command.addAll(args);
        return command;
    }

    /** Returns the checkout that this class was built in. */
    public static Path checkout() {
        try {
            Path path = Path.of(Installation.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            while (path != null && !Files.isDirectory(path.resolve("gateway/app/target/lib"))) {
                path = path.getParent();
            }
            if (path == null) {
                throw new CommandException(ExitCode.USAGE, "the product is not built; run: mvn -DskipTests package");
            }
            return path;
        } catch (final URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
