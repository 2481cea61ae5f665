/** Holds the cells of tables, infers the types of their columns, and encodes their rows as features. */
package grapevine.data.tables;
