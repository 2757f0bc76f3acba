/** Internal: the gateway's end of the trunks, which carry the sessions of the proxies' clients. */
package io.fencegate.storage.trunk;
