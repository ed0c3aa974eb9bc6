/** What people who run the venue do, straight to the log as signed senders of their own: {@code docs/operating/daily-run.md}. */
package org.calx.app.operate;
