/** Computes the answers to the venue's challenges on this machine's cores and GPUs. */
package org.calx.provider.internal.challenge;
