/**
 * The names and the revisions in stored files.
 *
 * <p>Types that are marked {@code Persistent} keep their simple names, since stored files refer to them. One that has
 * moved declares its stored name there, and {@code StoredNames} translates it.
 */
package grapevine.lab.formats;
