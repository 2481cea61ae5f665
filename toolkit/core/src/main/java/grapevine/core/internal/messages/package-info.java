/** What is known about an algorithm's messages before it runs. */
package grapevine.core.internal.messages;
