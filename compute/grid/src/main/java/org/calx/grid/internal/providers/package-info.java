/** Providers' listings and maintenance, and the attestation of their GPUs. */
package org.calx.grid.internal.providers;
