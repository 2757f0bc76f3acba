/** Parts that run in the benchmark's own JVM: a gateway, checked writes to it, and the waits of their threads. */
package io.fencegate.benchmarks.local;
