/** The rotation of keys that are kept in files. */
package org.calx.support.internal.keys;
