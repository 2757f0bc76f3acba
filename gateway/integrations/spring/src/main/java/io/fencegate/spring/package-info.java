/** Public API: Spring Boot auto-configuration with a connection, a lock registry, leader events, health and meters. */
package io.fencegate.spring;
