/** The parameters and results of the bridge's methods. */
package org.calx.bridge.api;
