/** Public API: the records, listings and state of resources that are used as logs. */
package io.fencegate.client.log;
