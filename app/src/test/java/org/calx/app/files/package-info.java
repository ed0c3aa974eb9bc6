/** Files as people save them, given to the commands that read them. */
package org.calx.app.files;
