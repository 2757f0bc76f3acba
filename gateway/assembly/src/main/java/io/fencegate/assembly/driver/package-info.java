/** Internal: media drivers and their shared memory. */
package io.fencegate.assembly.driver;
