package io.fencegate.verification;

import io.fencegate.testsupport.Jvm;
import io.fencegate.verification.harness.host.ClassData;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets the JVMs that a test class starts use the packaged product's {@link ClassData}. They inherit the flag that names
 * the archive from the POM's {@code argLine}, and their class path from a system property, in which this extension puts
 * the archived jars first.
 *
 * <p>It does nothing unless this build has packaged the product, because the jars could be older than the sources.
 */
public final class SharedClassData implements BeforeAllCallback, AfterAllCallback {
    private static final String PROPERTY = "java.class.path";
    private static final List<File> CLASS_PATH =
            Stream.of(Jvm.CLASS_PATH.split(File.pathSeparator)).map(File::new).toList();

    @Override
    public void beforeAll(final ExtensionContext context) {
        final ClassData classData = ClassData.of(Path.of(System.getProperty("root.directory")));
        final List<File> jars = classData.jars();
        if (CLASS_PATH.stream().noneMatch(jars::contains)) {
            return;
        }
        classData.update();
        final Set<String> names = jars.stream().map(File::getName).collect(Collectors.toSet());
        final Stream<File> others = CLASS_PATH.stream().filter(entry -> !names.contains(entry.getName()));
        System.setProperty(
                PROPERTY,
                Stream.concat(jars.stream(), others)
                        .map(File::getPath)
                        .collect(Collectors.joining(File.pathSeparator)));
    }

    @Override
    public void afterAll(final ExtensionContext context) {
        System.setProperty(PROPERTY, Jvm.CLASS_PATH);
    }
}
