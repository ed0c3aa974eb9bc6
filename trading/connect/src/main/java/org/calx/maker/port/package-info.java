/** Links, reconnection and rate limits. They keep the package in which they were released. */
package org.calx.maker.port;
