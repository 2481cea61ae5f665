/** How a private run prepares a user's data: each row by itself, and with noise where rows meet. Read {@code Protection} first. */
package grapevine.data.privacy;
