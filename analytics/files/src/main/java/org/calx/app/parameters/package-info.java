/** Builds the margin parameter set of a running venue from a parameter file. */
package org.calx.app.parameters;
