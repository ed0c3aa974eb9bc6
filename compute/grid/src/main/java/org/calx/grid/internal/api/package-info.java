/** The parameters and results of the methods that {@code compute-api} does not declare. */
package org.calx.grid.internal.api;
