/** Runs {@code ./calx} and third-party programs as child processes of a test. */
package org.calx.testkit.process;
