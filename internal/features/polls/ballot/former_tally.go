package ballot

import "strings"

// formerOutcome returns the result in one word from a tally of an earlier release, which a running case has in its history.
func formerOutcome(t Tally) string {
	word, _, _ := strings.Cut(t.Text, "：")
	return word
}
