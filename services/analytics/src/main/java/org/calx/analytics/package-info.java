/** The service behind the Analytics page. It only reads, and no contract settles on what it shows. */
package org.calx.analytics;
