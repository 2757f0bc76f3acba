/** Internal: the commands that send requests to servers. */
package io.fencegate.app.request;
