/** {@code chaos server} and {@code chaos network}: faults in hosts of {@code fencegate server}, set up as the manual says. */
package io.fencegate.verification.hosts;
