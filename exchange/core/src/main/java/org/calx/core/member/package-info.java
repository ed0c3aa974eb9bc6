/**
 * Clearing members and the accounts that they stand for.
 *
 * <p>A member has no member. A client's account never becomes the house's, and pays its member no more than agreed fees and what the member
 * has advanced.
 */
package org.calx.core.member;
