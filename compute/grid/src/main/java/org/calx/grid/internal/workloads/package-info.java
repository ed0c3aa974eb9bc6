/** Which machines suit a job or an instance, its output, and what happens when it fails to start or loses its processes. */
package org.calx.grid.internal.workloads;
