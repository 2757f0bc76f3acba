/** Internal: the command {@code audit}, and its output. */
package io.fencegate.app.audit;
