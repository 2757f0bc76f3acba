/** Internal: a server that offers Fencegate's locks and logs to Redis clients. */
package io.fencegate.proxy;
