/** Immutable, checksummed files for history that has left a service's store. */
package org.calx.support.internal.cold;
