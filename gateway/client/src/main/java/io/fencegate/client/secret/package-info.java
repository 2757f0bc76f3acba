/** Internal: follows a login file through the rotation of its secret. */
package io.fencegate.client.secret;
