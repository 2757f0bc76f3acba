/** Public API: credentials for the sequencer and the gateway. */
package io.fencegate.client.login;
