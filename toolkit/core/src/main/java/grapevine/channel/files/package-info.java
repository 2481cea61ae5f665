/** Reads measured networks, and looks up their values. Not public API. */
package grapevine.channel.files;
