/** HTTP for bulk data. */
package org.calx.support.internal.http;
