/** What the reader of observations reports about single rows. */
package org.calx.index.internal.rows;
