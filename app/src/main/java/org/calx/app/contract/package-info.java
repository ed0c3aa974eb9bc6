/** The commands of {@code calx contract}. */
package org.calx.app.contract;
