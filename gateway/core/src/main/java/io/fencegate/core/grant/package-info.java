/** Public API: grants, fencing tokens, tickets, resource names and verdicts. */
package io.fencegate.core.grant;
