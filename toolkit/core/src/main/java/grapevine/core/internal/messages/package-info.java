/** What the shipped algorithms state about their messages before they send them. */
package grapevine.core.internal.messages;
