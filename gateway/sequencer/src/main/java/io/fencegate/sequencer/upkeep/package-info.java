/** Public API: the maintenance settings and readiness of a sequencer node. */
package io.fencegate.sequencer.upkeep;
