/** An account as a whole: its overview, its default and its departure. */
package org.calx.grid.internal.accounts;
