/** Reads the values of options that several groups of commands have. */
package org.calx.app.internal.option;
