/** Internal: code that the tests of several modules share. It is not shipped and uses no other module. */
package io.fencegate.testsupport;
