/** The adapter for any vn.py gateway, which runs in a child process. {@link org.calx.connect.internal.vnpy.SidecarAdapter} is the way in. */
package org.calx.connect.internal.vnpy;
