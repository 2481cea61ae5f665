/** What every package may use, and which uses none of them: notes to the user, and shares of a count. */
package grapevine.base.internal;
