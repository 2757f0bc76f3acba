package io.fencegate.client.file;

/** The points between the file system calls of a holder, at which tests pause or kill it. */
enum Step {
    OPEN_CHECKED,
    STAGING_CREATED,
    FENCE_CREATED,
    FENCES_LISTED,
    OLDER_HOLDERS_REVOKED,
    OPENED,
    DRAFT_CREATED,
    DRAFT_SYNCED,
    PUT_CHECKED,
    RENAMED,
    PUBLISHED,
    OLD_VERSION_DELETED
}
