/** The types of the bridge's entries. */
package org.calx.bridge.internal.money;
