/** Internal: {@code fencegate status}, which asks every server of a deployment. */
package io.fencegate.app.status;
