/**
 * The load driver, and the interfaces through which it loads a system. It uses only the JDK and HdrHistogram, because
 * these sources are compiled once more with each peer's adapter.
 */
package io.fencegate.benchmarks.driver;
