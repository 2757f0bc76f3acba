package io.fencegate.client.link;

/** What a client can be waiting for. */
public enum Server {
    SEQUENCER("sequencer"),
    GATEWAY("gateway"),
    PROXY("proxy"),
    LOCK_SERVICE("lock service");

    private final String text;

    Server(final String text) {
        this.text = text;
    }

    /** Returns the name that messages use. */
    @Override
    public String toString() {
        return text;
    }
}
