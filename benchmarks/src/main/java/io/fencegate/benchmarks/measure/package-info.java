/** Figures, their goals, and the rows of the report. */
package io.fencegate.benchmarks.measure;
