/**
 * The format in which a volume's versions are stored by file, and its conversion from and to tar. Paths are strings with
 * one character for each byte, since Linux allows any encoding. The Python package has the same format.
 */
package org.calx.grid.client.internal.versions;
