package io.fencegate.cluster.membership;

import org.agrona.concurrent.UnsafeBuffer;

/** What the nodes of a sequencer tell one another before they form a cluster. */
public final class MemberStatusFuzz {
    private static final int MEMBERS_MAX = 5;

    private MemberStatusFuzz() {}

    /** Called by Jazzer. @param bytes any message */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final UnsafeBuffer message = new UnsafeBuffer(bytes);
        final UnsafeBuffer again = new UnsafeBuffer(new byte[MemberStatusDescriptor.LENGTH]);
        for (int members = 1; members <= MEMBERS_MAX; members++) {
            final MemberStatus status = MemberStatusDescriptor.decode(message, 0, bytes.length, members);
            if (status != null) {
                MemberStatusDescriptor.encode(status, again);
                if (!status.equals(MemberStatusDescriptor.decode(again, 0, MemberStatusDescriptor.LENGTH, members))) {
                    throw new AssertionError("it means something else when it is told again: " + status);
                }
            }
        }
    }
}
