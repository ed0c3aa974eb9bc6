/** Rules that several of Calx's own modules share. They are not public API. */
package org.calx.model.internal;
