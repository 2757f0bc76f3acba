package io.fencegate.app.timeline;

/** One or several tenures, writes or refusals of one holder and resource. Mutable. */
final class Item {
    int lane;
    int resource;
    long startNs;
    long endNs;
    long count = 1;
    long tokenFirst;
    long tokenLast;

    /** Describes the first of them. */
    String detail = "";

    Item(final int lane, final int resource, final long startNs, final long endNs, final long token) {
        this.lane = lane;
        this.resource = resource;
        this.startNs = startNs;
        this.endNs = endNs;
        tokenFirst = token;
        tokenLast = token;
    }

    void add(final long fromNs, final long toNs, final long lowestToken, final long highestToken, final long more) {
        startNs = Math.min(startNs, fromNs);
        endNs = Math.max(endNs, toNs);
        tokenFirst = Math.min(tokenFirst, lowestToken);
        tokenLast = Math.max(tokenLast, highestToken);
        count += more;
    }

    String tokens() {
        return tokenFirst == tokenLast ? Long.toString(tokenFirst) : tokenFirst + " to " + tokenLast;
    }
}
