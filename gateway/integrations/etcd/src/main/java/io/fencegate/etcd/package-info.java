/** Public API: etcd as the lock service of a Fencegate connection. */
package io.fencegate.etcd;
