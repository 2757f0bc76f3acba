/**
 * The loads of whole jobs, their checks, and the commands of the process that runs them beside a client library. It uses
 * only the load driver, the JDK and HdrHistogram, because these sources are compiled once more with each peer's adapter.
 */
package io.fencegate.benchmarks.peers.load;
