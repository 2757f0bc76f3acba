/** What the latency benchmarks run besides the in-process gateway: echoes, idle sessions, members and writers. */
package io.fencegate.benchmarks.latency.system;
