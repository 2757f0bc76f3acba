/** Internal: the state machine that replaces a lease whose token is too low. */
package io.fencegate.client.session.heal;
