/** Public API: ZooKeeper as the lock service of a Fencegate connection. */
package io.fencegate.zookeeper;
