/** Internal: keeps the JDK from retaining the class loader of an application that was undeployed. */
package io.fencegate.client.unload;
