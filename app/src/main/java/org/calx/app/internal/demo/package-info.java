/** The demo that commands use when they are given no folder or login. */
package org.calx.app.internal.demo;
