/** Internal: media driver extensions for input validation, name resolution and wake-ups. */
package io.fencegate.cluster.driver;
