package io.fencegate.storage.replay;

/** The steps of a replay. */
enum ReplayState {
    /** The client has not sent its request. */
    REQUEST_AWAITED,
    /** The event loop is looking up the resource. */
    RESOURCE_SOUGHT,
    /** Records are read and sent. */
    READING,
    /** Nothing more is read, and the last message is being sent. */
    ENDING
}
