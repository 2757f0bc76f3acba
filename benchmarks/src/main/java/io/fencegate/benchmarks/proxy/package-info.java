/** The benchmark of the proxy, and the small Redis client that it shares with the fault injection. */
package io.fencegate.benchmarks.proxy;
