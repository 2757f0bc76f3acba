/** Internal: what both ends of a trunk share. A trunk carries the sessions of all of a proxy's clients to a gateway. */
package io.fencegate.transport.trunk;
