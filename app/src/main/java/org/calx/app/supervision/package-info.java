/** The commands of supervision: screening, surveillance, the audit log, ratings and reports. */
package org.calx.app.supervision;
