/** Parts that run in the benchmark's own JVM: a media driver, a gateway, checked writes, and the waits of threads. */
package io.fencegate.benchmarks.local;
