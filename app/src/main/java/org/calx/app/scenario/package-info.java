/** Deprecated forwards to {@link org.calx.lab.scenario}, for programs written against the first release. */
package org.calx.app.scenario;
