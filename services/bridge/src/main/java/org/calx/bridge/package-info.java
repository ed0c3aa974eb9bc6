/** The service {@code bridge}, which connects a venue to one EVM chain. Everything that crosses is a stored {@link org.calx.bridge.Transfer}, and only finalised blocks move one on. */
package org.calx.bridge;
