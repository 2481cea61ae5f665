/** Numbers, rounds and the names of columns in short texts. */
package grapevine.core.text;
