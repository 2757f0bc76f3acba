/** Internal: timeouts, backoff and request IDs. Only the types marked as public API are for applications. */
package io.fencegate.client.session;
