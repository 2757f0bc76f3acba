/** Spring Boot auto-configuration: a connection, a lock registry, leader events, health and meters. */
package io.fencegate.spring;
