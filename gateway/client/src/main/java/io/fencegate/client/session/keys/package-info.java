/** Internal: the values exchanged in a seal key rotation. Only the types marked as public API are for applications. */
package io.fencegate.client.session.keys;
