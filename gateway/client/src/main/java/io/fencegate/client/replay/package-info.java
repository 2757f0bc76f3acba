/** Public API: streaming a resource's records from a gateway. */
package io.fencegate.client.replay;
