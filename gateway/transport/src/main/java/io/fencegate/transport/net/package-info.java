/** Internal: host name lookups for media drivers. */
package io.fencegate.transport.net;
