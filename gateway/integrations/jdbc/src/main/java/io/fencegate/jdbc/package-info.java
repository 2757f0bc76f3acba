/** Public API: transactions on PostgreSQL and MariaDB that a lock fences. */
package io.fencegate.jdbc;
