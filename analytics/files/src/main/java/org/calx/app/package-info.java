/** Ordering of time series that are read from tables. The classes of this module keep their released packages. */
package org.calx.app;
