/** {@code chaos server}: three hosts of {@code fencegate server}, set up as the manual says. */
package io.fencegate.verification.hosts;
