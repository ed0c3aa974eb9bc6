/**
 * People, their sessions, and customers' names and bank accounts. Personal data is encrypted in this service's store, and the log refers to
 * it only by random ids. A session is a short-lived key in the core, so gateways check and end it like any other key.
 */
package org.calx.identity;
