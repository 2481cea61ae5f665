/** Settings, caches and limits of the engines that their own interfaces do not offer. */
package grapevine.machine.engines;
