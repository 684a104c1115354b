// Package plaintext cleans and shortens the text that people type or paste. Begin with [NormalizeText].
package plaintext
