/**
 * Internal: the single-threaded event loop, which decodes requests, appends records and publishes responses.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.storage.eventloop;
