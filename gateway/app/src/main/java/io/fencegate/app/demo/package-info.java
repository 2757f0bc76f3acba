/** Internal: the demos. */
package io.fencegate.app.demo;
