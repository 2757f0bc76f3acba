/** Internal: client authentication and session limits. */
package io.fencegate.cluster.login;
