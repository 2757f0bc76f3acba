/**
 * As much of Kubernetes as the chart needs: controllers, a kubelet, DNS and network policies. It refuses a manifest that
 * relies on anything else, except for scheduling and resource limits, which it ignores.
 */
package io.fencegate.verification.pods.kubernetes;
