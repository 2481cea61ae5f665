/** How the launcher of an installation by pip starts Java. */
package grapevine.kernel.internal.launch;
