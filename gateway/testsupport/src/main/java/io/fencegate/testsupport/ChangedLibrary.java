package io.fencegate.testsupport;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;

/** Loads the class path a second time, with one field or method removed, as another version of a library might. */
public final class ChangedLibrary extends ClassLoader {
    private final String owner;
    private final String member;

    /** Takes the name of a class, a dot, and the name of the member to remove. */
    public ChangedLibrary(final String qualifiedMember) {
        super(getPlatformClassLoader());
        owner = qualifiedMember.substring(0, qualifiedMember.lastIndexOf('.'));
        member = qualifiedMember.substring(owner.length() + 1);
    }

    /** Returns an instance of this loader's copy of a public class, as an interface of the JDK that it implements. */
    public <T> T create(final Class<? extends T> type, final Class<T> jdkInterface)
            throws ReflectiveOperationException {
        return jdkInterface.cast(loadClass(type.getName()).getConstructor().newInstance());
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException {
        try (InputStream file = ChangedLibrary.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            final byte[] code = name.equals(owner) ? withoutMember(file.readAllBytes()) : file.readAllBytes();
            return defineClass(name, code, 0, code.length);
        } catch (final IOException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
    }

    private byte[] withoutMember(final byte[] code) {
        final ClassFile files = ClassFile.of();
        return files.transformClass(files.parse(code), ClassTransform.dropping(this::isMember));
    }

    private boolean isMember(final ClassElement element) {
        return switch (element) {
            case FieldModel field -> field.fieldName().equalsString(member);
            case MethodModel method -> method.methodName().equalsString(member);
            default -> false;
        };
    }
}
