/** What a file of power prices says besides its prices: market, unit and reasons for doubt. */
package org.calx.index.internal.power;
