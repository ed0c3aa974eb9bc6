/** The messages about stored secrets. Internal: not a supported API. */
package org.calx.grid.api.internal.secrets;
