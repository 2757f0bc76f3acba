/**
 * Internal: the challenge-response login protocol and credential storage. Only the types marked as public API are for
 * applications.
 */
package io.fencegate.core.login;
