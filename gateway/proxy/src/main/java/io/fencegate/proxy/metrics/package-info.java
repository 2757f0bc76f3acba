/** Internal: the proxy's counters. */
package io.fencegate.proxy.metrics;
