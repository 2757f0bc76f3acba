/** Internal: counters, metrics and health checks. */
package io.fencegate.app.stat;
