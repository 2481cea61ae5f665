/** Changes sources wherever they stand within others. */
package grapevine.lab.sources;
