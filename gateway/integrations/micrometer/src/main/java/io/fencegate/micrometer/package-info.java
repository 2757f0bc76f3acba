/** Public API: Micrometer meters for the Java client. */
package io.fencegate.micrometer;
