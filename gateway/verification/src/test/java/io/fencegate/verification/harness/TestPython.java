package io.fencegate.verification.harness;

import java.nio.file.Path;

/** A Python with redis-py, for tests that run the Python package. */
public final class TestPython {
    private TestPython() {}

    /** Returns the interpreter that the system property {@code python} names, or installs one below a directory. */
    public static String findOrInstall(final Path directory) {
        final String given = System.getProperty("python");
        if (given != null) {
            return given;
        }
        final Path prefix = directory.resolve("python");
        Shell.run(
                "micromamba",
                "create",
                "-q",
                "-y",
                "-p",
                prefix.toString(),
                "-c",
                "conda-forge",
                "python=3.12",
                "redis-py=7.4");
        return prefix.resolve("bin/python").toString();
    }
}
