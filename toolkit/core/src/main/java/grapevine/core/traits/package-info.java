/** What shipped algorithms, tasks and rounds declare to each other beyond the interfaces that users implement. */
package grapevine.core.traits;
