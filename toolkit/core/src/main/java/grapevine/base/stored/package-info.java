/** How a record says that stored files refer to it, and the corrected rules that these files keep. */
package grapevine.base.stored;
