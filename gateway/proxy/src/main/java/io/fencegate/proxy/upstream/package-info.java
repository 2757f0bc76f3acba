/** Internal: the Aeron connections that a proxy opens for its Java clients. */
package io.fencegate.proxy.upstream;
