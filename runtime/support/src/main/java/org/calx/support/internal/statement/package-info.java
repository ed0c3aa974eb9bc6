/** The layout that the venue's and the broker's statements share. */
package org.calx.support.internal.statement;
