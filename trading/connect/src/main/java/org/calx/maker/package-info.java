/** Errors and log lines of a connection. They keep the package in which they were released. */
package org.calx.maker;
