/** The benchmark of the proxy. */
package io.fencegate.benchmarks.proxy;
