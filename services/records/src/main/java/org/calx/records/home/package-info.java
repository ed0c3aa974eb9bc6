/**
 * The service {@code home}: what an account has in all services, and the notifications that reach its people. It moves no money and has no
 * privileges.
 */
package org.calx.records.home;
