/** Replaces files in one step. */
package org.calx.support.internal.file;
