/** Internal: wrappers around Aeron's images, publications and counters that the gateway's agents share. */
package io.fencegate.storage.transport;
