/**
 * Internal: the client's state machines for acquiring, renewing and watching leases. Only the types marked as public
 * API are for applications.
 */
package io.fencegate.client.session.lease;
