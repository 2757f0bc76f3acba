package io.fencegate.verification.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.LoaderClassPath;
import javassist.NotFoundException;

/**
 * Loads every class of Fencegate a second time, some of them patched. All other classes are shared with the parent.
 *
 * <p>The constructor applies the patches. If a class were patched when it is first needed, a simulation could catch
 * the failure and report it as a broken state. Thread-safe.
 */
public final class PatchedClasses extends ClassLoader {
    private static final String OURS = "io.fencegate.";

    private final List<Patch> patches;
    private final Map<String, byte[]> patched = new HashMap<>();

    /** Applies the patches, and throws {@link AssertionError} if one does not fit its class. */
    public PatchedClasses(final List<Patch> patches) {
        super(PatchedClasses.class.getClassLoader());
        this.patches = List.copyOf(patches);
        final ClassPool pool = new ClassPool(false);
        pool.appendClassPath(new LoaderClassPath(getParent()));
        pool.appendClassPath(new LoaderClassPath(ClassLoader.getPlatformClassLoader()));
        patches.stream()
                .collect(Collectors.groupingBy(Patch::className))
                .forEach((name, ofClass) -> patched.put(name, patch(pool, name, ofClass)));
    }

    /** Returns the patches whose classes have not been loaded, and which therefore have had no effect. */
    public List<Patch> unplanted() {
        return patches.stream()
                .filter(patch -> findLoadedClass(patch.className()) == null)
                .toList();
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(OURS)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            final Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException {
        final byte[] bytes = patched.containsKey(name) ? patched.get(name) : shipped(name);
        return defineClass(name, bytes, 0, bytes.length, PatchedClasses.class.getProtectionDomain());
    }

    private byte[] shipped(final String name) throws ClassNotFoundException {
        try (InputStream stream = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (stream == null) {
                throw new ClassNotFoundException(name);
            }
            return stream.readAllBytes();
        } catch (final IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static byte[] patch(final ClassPool pool, final String name, final List<Patch> ofClass) {
        try {
            final CtClass shipped = pool.get(name);
            for (final Patch patch : ofClass) {
                patch.plant(shipped);
            }
            return shipped.toBytecode();
        } catch (final NotFoundException | CannotCompileException | IOException e) {
            throw new AssertionError("the patch does not fit: " + e.getMessage() + " patches=" + ofClass, e);
        }
    }
}
