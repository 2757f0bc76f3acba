package io.fencegate.spring;

import io.fencegate.client.connection.FencedLock;
import io.fencegate.client.connection.FencegateConnection;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Creates {@link RegistryLock}s, which with Spring Integration 7 are also its {@code DistributedLock}. The starter is
 * compiled against version 6, which lacks that interface, so an empty subclass that declares it is defined at run time.
 */
final class RegistryLocks {
    private static final String DISTRIBUTED = "org.springframework.integration.support.locks.DistributedLock";
    private static final MethodType PARAMETERS =
            MethodType.methodType(void.class, FencegateConnection.class, FencedLock.class, RunningWork.class);
    private static final MethodHandle CONSTRUCTOR = constructor();

    private RegistryLocks() {}

    static RegistryLock create(final FencegateConnection gate, final FencedLock lock, final RunningWork work) {
        try {
            return (RegistryLock) CONSTRUCTOR.invoke(gate, lock, work);
        } catch (final Throwable failure) {
            ReflectionUtils.rethrowRuntimeException(failure);
            throw new IllegalStateException(failure);
        }
    }

    private static MethodHandle constructor() {
        final MethodHandles.Lookup lookup = MethodHandles.lookup();
        final boolean isDistributed = ClassUtils.isPresent(DISTRIBUTED, RegistryLocks.class.getClassLoader());
        try {
            return lookup.findConstructor(
                    isDistributed ? lookup.defineClass(subclass()) : RegistryLock.class, PARAMETERS);
        } catch (final ReflectiveOperationException failure) {
            throw new IllegalStateException("Cannot create the registry's lock class.", failure);
        }
    }

    private static byte[] subclass() {
        final String parent = Type.getInternalName(RegistryLock.class);
        final String descriptor = PARAMETERS.toMethodDescriptorString();
        final ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        final String[] interfaces = {DISTRIBUTED.replace('.', '/')};
        type.visit(Opcodes.V17, Opcodes.ACC_FINAL, parent + "$Distributed", null, parent, interfaces);
        final MethodVisitor constructor = type.visitMethod(0, "<init>", descriptor, null, null);
        for (int slot = 0; slot <= PARAMETERS.parameterCount(); slot++) {
            constructor.visitVarInsn(Opcodes.ALOAD, slot);
        }
        constructor.visitMethodInsn(Opcodes.INVOKESPECIAL, parent, "<init>", descriptor, false);
        constructor.visitInsn(Opcodes.RETURN);
        constructor.visitMaxs(0, 0);
        return type.toByteArray();
    }
}
