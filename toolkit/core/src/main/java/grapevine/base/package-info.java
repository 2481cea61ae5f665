/** What every package may use, and which uses none of them: records, and the notes that the user gets. */
package grapevine.base;
