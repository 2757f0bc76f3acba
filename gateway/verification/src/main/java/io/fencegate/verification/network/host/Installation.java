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
    /** For servers that live for seconds, the optimising compiler costs more than it gives. */
    private static final String QUICK_COMPILER_ONLY = "-XX:TieredStopAtLevel=1";

    private final Path home;
    private final String cache;
    private final String jvmFlags;

    /**
     * Copies launcher, jars and profiles of a built checkout into a new directory. The loopback interface must be up.
     *
     * @param startsOften whether to tune the JVMs for start-up, instead of running them as shipped
     */
    public Installation(final Path home, final Path checkout, final boolean startsOften) {
        this.home = home;
        copy(checkout, home);
        if (startsOften) {
            cache = "";
            jvmFlags = QUICK_COMPILER_ONLY + " "
                    + ClassData.create(
                            home, (flags, args) -> command(QUICK_COMPILER_ONLY + " " + flags, List.of(), args));
        } else {
            cache = home.resolve("cache").toString();
            jvmFlags = "";
            // The first start builds the class data archive that all later starts share.
            Shell.run(command(List.of(), List.of("--version")).toArray(String[]::new));
        }
    }

    private static void copy(final Path checkout, final Path home) {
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
    }

    /** Returns the command line that runs the launcher with further environment variables. */
    public List<String> command(final List<String> environment, final List<String> args) {
        return command(jvmFlags, environment, args);
    }

    private List<String> command(final String flags, final List<String> environment, final List<String> args) {
        final Path temporary = home.resolve("tmp");
        final List<String> command = new ArrayList<>(List.of(
                "env",
                "--chdir=" + temporary,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "FENCEGATE_CACHE=" + cache,
                "FENCEGATE_JVM_ARGS=-Djava.io.tmpdir=" + temporary + " " + flags + " "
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
