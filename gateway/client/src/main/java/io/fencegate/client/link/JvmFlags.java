package io.fencegate.client.link;

import org.agrona.BitUtil;

/** Checks for the JVM flag that Agrona needs, before Agrona fails with an {@link IllegalAccessError}. */
public final class JvmFlags {
    private JvmFlags() {}

    /** Throws an {@link IllegalStateException} that names the flag if it is missing, or an unusable Agrona. */
    public static void check() {
        Libraries.checkAgrona();
        final Module agrona = BitUtil.class.getModule();
        if (!Object.class.getModule().isExported("jdk.internal.misc", agrona)) {
            throw new IllegalStateException("Fencegate needs the JVM flag --add-opens=java.base/jdk.internal.misc="
                    + (agrona.isNamed() ? agrona.getName() : "ALL-UNNAMED")
                    + " on the java command line (for Maven tests, in the argLine property).");
        }
    }
}
