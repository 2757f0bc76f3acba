/** Public API: the exception for a damaged sequencer file. */
package io.fencegate.sequencer.integrity;
