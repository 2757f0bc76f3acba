/** Internal: the Aeron Cluster service of a replicated gateway, which also runs the gateway's event loop. */
package io.fencegate.replica.service;
