/**
 * Internal: the event loop's duty cycle, which applies the fencing rules and orders appends before responses. Time, the
 * journal, clients and counters are passed in, so the simulator runs the production code.
 */
package io.fencegate.storage.flow;
