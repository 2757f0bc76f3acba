/** What every benchmark works with: its run, rounds, temporary directories and thread placement. */
package io.fencegate.benchmarks.run;
