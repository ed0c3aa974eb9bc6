/** The commands of the broker. */
package org.calx.app.broker;
