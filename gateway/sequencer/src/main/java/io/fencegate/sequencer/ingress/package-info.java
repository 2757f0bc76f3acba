/** Internal: validates and decodes client commands. */
package io.fencegate.sequencer.ingress;
