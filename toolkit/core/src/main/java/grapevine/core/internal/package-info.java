/** Machinery that several packages share. */
package grapevine.core.internal;
