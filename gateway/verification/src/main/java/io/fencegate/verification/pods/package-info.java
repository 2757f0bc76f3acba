/** {@code chaos chart}: runs the image with the Helm chart's manifests, under load and through faults. */
package io.fencegate.verification.pods;
