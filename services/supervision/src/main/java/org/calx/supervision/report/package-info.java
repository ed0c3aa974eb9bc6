/** Regulatory and tax reports, made from replays of the audit log. */
package org.calx.supervision.report;
