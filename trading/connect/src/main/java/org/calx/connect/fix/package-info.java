/** An initiating FIX session and its messages, driven by one polling thread. */
package org.calx.connect.fix;
