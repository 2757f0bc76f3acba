/** Internal: profiles and host checks. */
package io.fencegate.tuning;
