/** The connections of the relay, and further messages of providers. Not a supported Java API. */
package org.calx.grid.protocol.internal;
