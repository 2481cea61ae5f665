/** Names of files and clients, and the files that the toolkit holds, caches or fetches on first use. */
package grapevine.base.files;
