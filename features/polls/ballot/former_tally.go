package ballot

import "strings"

// formerOutcome returns the word before the colon in t.Text. Tallies that earlier releases recorded have the
// outcome only there.
func formerOutcome(t Tally) string {
	word, _, _ := strings.Cut(t.Text, "：")
	return word
}
