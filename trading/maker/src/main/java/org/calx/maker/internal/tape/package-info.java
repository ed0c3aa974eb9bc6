/** Reads an exchange's public trades and quotes for training. */
package org.calx.maker.internal.tape;
