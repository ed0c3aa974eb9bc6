/** {@code calx compute}: the commands of buyers of compute. */
package org.calx.app.compute;
