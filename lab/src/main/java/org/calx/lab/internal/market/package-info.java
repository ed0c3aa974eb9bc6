/** The tour's figures and scenes for the index, futures, options and clearing. */
package org.calx.lab.internal.market;
