/** Each step of a write alone, measured with JMH in the product's own classes. */
package io.fencegate.benchmarks.steps.write;
