/** Examples with more than one class: several labels, a class per token, or a mask. */
package grapevine.data.labels;
