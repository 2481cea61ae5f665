/** Programs that the command {@code grapevine} starts by name. They use the front door, as any other program does. */
package grapevine.commands;
