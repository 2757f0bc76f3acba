/** Public API: the login settings of a sequencer node. */
package io.fencegate.sequencer.login;
