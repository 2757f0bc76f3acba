/** Public API: the client's unchecked exceptions. */
package io.fencegate.client.error;
