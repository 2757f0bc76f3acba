/** Internal: background name lookups, and placeholders for reserved ports. */
package io.fencegate.transport.net;
