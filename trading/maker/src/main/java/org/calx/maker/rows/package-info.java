/** The quotes of a chain in columns, and the pass over them that each tick of a future makes. */
package org.calx.maker.rows;
