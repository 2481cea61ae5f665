/** What the kernel finds by the names in {@code META-INF}: the choices for Tab, and the warm-up. */
package grapevine.lab.notebook;
