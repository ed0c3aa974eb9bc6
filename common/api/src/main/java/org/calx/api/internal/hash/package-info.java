/** The hash functions that all parts share. */
package org.calx.api.internal.hash;
