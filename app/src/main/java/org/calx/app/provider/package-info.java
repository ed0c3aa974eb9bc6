/** {@code calx provider}. */
package org.calx.app.provider;
