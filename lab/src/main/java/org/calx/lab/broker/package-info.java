/** The demo's broker. */
package org.calx.lab.broker;
