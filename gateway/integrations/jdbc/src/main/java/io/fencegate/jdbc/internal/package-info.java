/** Internal: the fence of a lock in a SQL table, which the Spring starter uses too. */
package io.fencegate.jdbc.internal;
