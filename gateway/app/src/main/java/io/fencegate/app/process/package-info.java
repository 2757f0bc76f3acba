/** Internal: child processes that run servers and workers. */
package io.fencegate.app.process;
