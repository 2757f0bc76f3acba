/**
 * Internal: the boundary around the internals of Aeron Cluster and Aeron Archive. Only this package and its subpackages
 * may depend on them. Each class says what it relies on, and names the upstream issue or code.
 */
package io.fencegate.cluster.aeron;
