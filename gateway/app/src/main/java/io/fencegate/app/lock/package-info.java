/** Internal: the commands that hold a lock, and supervise a process under it. */
package io.fencegate.app.lock;
