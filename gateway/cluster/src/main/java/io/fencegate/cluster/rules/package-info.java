/** Internal: the rules of majorities. They are pure, so the simulator runs them too. */
package io.fencegate.cluster.rules;
