/** The output of a run: tables, the environment, distributions and plots. */
package io.fencegate.benchmarks.report;
