/** The service's methods, one class for each subject. {@code GridMethods} lists them. */
package org.calx.grid.internal.methods;
