/** Internal: configures a server's media driver to sleep, and detects whether one is running. */
package io.fencegate.cluster.driver;
