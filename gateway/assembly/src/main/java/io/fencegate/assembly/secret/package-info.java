/** Internal: seal keys and credentials in files. */
package io.fencegate.assembly.secret;
