/** Serves the client and the provider's agent, made from the files that the gateway itself runs from. */
package org.calx.gateway.internal.download;
