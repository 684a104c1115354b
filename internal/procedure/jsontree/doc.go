// Package jsontree compares and merges forms as trees of decoded JSON, in which absent, false, zero and empty values
// count as equal. Begin with [Patch], the difference between two forms. [Decode] returns the tree of one.
package jsontree
