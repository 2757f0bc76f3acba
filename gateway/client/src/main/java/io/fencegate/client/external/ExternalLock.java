package io.fencegate.client.external;

import io.fencegate.core.grant.Grant;

/** A lock that a {@link LockService} has granted. */
public interface ExternalLock extends AutoCloseable {
    /** {@return the grant that opens the resource at a gateway, from {@link IssuerRecord#grant}} */
    Grant grant();

    /**
     * Checks the lock without blocking. Any thread may call it.
     *
     * @return false once the lock is lost, or may be; it never becomes true again
     */
    boolean isHeld();

    /**
     * Releases the lock, on the thread that acquired it. If the service cannot be reached, the lock is left to expire.
     */
    @Override
    void close();
}
