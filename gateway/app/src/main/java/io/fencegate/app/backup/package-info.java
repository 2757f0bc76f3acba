/** Internal: the commands {@code backup} and {@code restore}. */
package io.fencegate.app.backup;
