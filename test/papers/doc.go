// Package papers holds the drill that prints the built-in documents and wide exports with real programs,
// and reads the pages.
package papers
