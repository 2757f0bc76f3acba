/**
 * Internal: the single-threaded event loop, which decodes requests, appends records and publishes responses. In
 * released names, "line" means this event loop and "answer" means a response.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.storage.line;
