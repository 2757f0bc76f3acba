package io.fencegate.storage.replay;

/** What a connection is used for, which its first request decides. The replay agent's thread. */
interface ReaderProtocol {
    /** Handles a request, which is valid only during the call. */
    void onRequest(RequestHeader request, long nowNs);

    /** Returns whether another request may be read now. */
    boolean hasRoom();

    /** Sends what it can, and returns the work count. */
    int doWork(long nowNs);

    /** Returns whether there is work that waits for something other than a record or a timer. */
    boolean isBusy();

    /** Releases everything, because the connection has ended. */
    void close();
}
