/** Internal: what the benchmarks and the fault tests share. Statistics of paired blocks, and a client for the proxy. */
package io.fencegate.harness;
