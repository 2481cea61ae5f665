/** Reads plain texts, and turns texts into numbers. */
package grapevine.data.text;
