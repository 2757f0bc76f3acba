package io.fencegate.transport.driver;

import io.aeron.AeronVersion;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.agrona.LangUtil;

/**
 * Looks up Aeron's private members for a class that keeps them in constants. A lookup that fails returns null, and
 * {@link #check()} reports it. An exception would instead make that class unusable, and name the cause only once.
 *
 * <p>Only a class initializer may look up members. Any thread may check them afterwards.
 */
public final class PrivateMembers {
    private final List<String> missing = new ArrayList<>();

    /** Returns a field of the given type or a subtype. The handle cannot write a final field. */
    public VarHandle field(final String owner, final String name, final Class<?> type) {
        final Field field = reflectedField(owner, name, type);
        try {
            return field == null ? null : lookupIn(field.getDeclaringClass()).unreflectVarHandle(field);
        } catch (final IllegalAccessException closed) {
            return missing(owner, name, closed);
        }
    }

    /** Like {@link #field}, for a final field that must be written. Later JDKs refuse that by default. */
    public Field reflectedField(final String owner, final String name, final Class<?> type) {
        try {
            final Field field = load(owner).getDeclaredField(name);
            if (!type.isAssignableFrom(field.getType())) {
                throw new NoSuchFieldException("its type is " + field.getType().getName());
            }
            field.setAccessible(true);
            return field;
        } catch (final ReflectiveOperationException | InaccessibleObjectException changed) {
            return missing(owner, name, changed);
        }
    }

    /** Returns a method for {@link #invoke}, whose result and parameters have the given types or subtypes. */
    public Method method(final String owner, final String name, final Class<?> result, final Class<?>... parameters) {
        try {
            for (final Method method : load(owner).getDeclaredMethods()) {
                if (method.getName().equals(name) && hasTypes(method, result, parameters)) {
                    method.setAccessible(true);
                    return method;
                }
            }
            throw new NoSuchMethodException(name);
        } catch (final ReflectiveOperationException | InaccessibleObjectException changed) {
            return missing(owner, name, changed);
        }
    }

    /** Like {@link #method}, for calls that must not allocate. */
    public MethodHandle methodHandle(
            final String owner, final String name, final Class<?> result, final Class<?>... parameters) {
        final Method method = method(owner, name, result, parameters);
        try {
            return method == null ? null : MethodHandles.lookup().unreflect(method);
        } catch (final IllegalAccessException closed) {
            return missing(owner, name, closed);
        }
    }

    /** Throws an {@link IllegalStateException} that names every member that was not found. */
    public void check() {
        if (!missing.isEmpty()) {
            throw new IllegalStateException("this build of Aeron lacks private members that Fencegate uses: missing="
                    + missing + "; use Aeron " + AeronVersion.VERSION);
        }
    }

    /** Calls a method, and throws what that throws. */
    public static Object invoke(final Method method, final Object target, final Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (final IllegalAccessException impossible) {
            throw new IllegalStateException("cannot call a method that was made accessible", impossible);
        } catch (final InvocationTargetException failed) {
            LangUtil.rethrowUnchecked(failed.getCause());
            return null;
        }
    }

    private static boolean hasTypes(final Method method, final Class<?> result, final Class<?>[] parameters) {
        final Class<?>[] actual = method.getParameterTypes();
        boolean matches = result.isAssignableFrom(method.getReturnType()) && actual.length == parameters.length;
        for (int i = 0; matches && i < actual.length; i++) {
            matches = parameters[i].isAssignableFrom(actual[i]);
        }
        return matches;
    }

    /** Does not initialize the class, because Aeron's read system properties that may not be set yet. */
    private static Class<?> load(final String name) throws ClassNotFoundException {
        return Class.forName(name, false, PrivateMembers.class.getClassLoader());
    }

    private static MethodHandles.Lookup lookupIn(final Class<?> owner) throws IllegalAccessException {
        return MethodHandles.privateLookupIn(owner, MethodHandles.lookup());
    }

    private <T> T missing(final String owner, final String name, final Exception cause) {
        missing.add(owner + "." + name + " (" + cause + ")");
        return null;
    }
}
