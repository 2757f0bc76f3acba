/**
 * Internal: the single-threaded event loop, which decodes requests, appends records and publishes responses.
 */
package io.fencegate.storage.eventloop;
