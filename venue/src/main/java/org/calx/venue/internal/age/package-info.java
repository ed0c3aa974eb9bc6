/** Encrypted files and their keys in the format of the program {@code age}. */
package org.calx.venue.internal.age;
