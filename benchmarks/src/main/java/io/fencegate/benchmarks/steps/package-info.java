/** The fence table against bare memory, and the memory use of the table and of locks. */
package io.fencegate.benchmarks.steps;
