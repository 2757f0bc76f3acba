/** Internal: keeps an application's state in step with a resource, as a standby and as its holder. */
package io.fencegate.client.takeover;
