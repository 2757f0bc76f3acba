package io.fencegate.proxy.backend;

/**
 * A lease whose earlier holders can no longer write.
 *
 * @param ticket the grant as text
 * @param token its fencing token
 * @param nextOffset the offset that the resource's next record gets
 */
public record Acquired(String ticket, long token, long nextOffset) {
    @Override
    public String toString() {
        return "Acquired[token=" + token + "]";
    }
}
