package archive

import (
	"bytes"
	"regexp"
	"slices"
)

// formStart matches the start of a form in the JSON files: the application, a correction, and what the workflow knew of it.
var formStart = regexp.MustCompile(`"(?:form|fields|facts)":\s*\{`)

// privateValues returns the byte ranges of the named fields' values in every form of a text. The quotes of a string are left out.
// It does not use a JSON decoder, because a text that was redacted before is no longer valid JSON.
func privateValues(text []byte, fields []string) (ranges [][]int) {
	at := 0
	for _, form := range formStart.FindAllIndex(text, -1) {
		if form[0] < at { // a field of the form before
			continue
		}
		for at = form[1]; at < len(text) && text[at-1] != '}'; {
			end := at + memberLength(text[at:])
			name, value, _ := bytes.Cut(text[at:end], []byte(":"))
			if slices.Contains(fields, string(bytes.Trim(name, "\" \n"))) {
				from := end - len(bytes.TrimLeft(value, " "))
				to := from + len(bytes.TrimSpace(value))
				if to-from > 1 && text[from] == '"' {
					from, to = from+1, to-1
				}
				ranges = append(ranges, []int{from, to})
			}
			at = end + 1
		}
	}
	return ranges
}

// memberLength returns the number of bytes before the comma or brace that ends the first member of an object.
func memberLength(text []byte) int {
	depth, quoted := 0, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case depth == 0 && (c == ',' || c == '}'):
			return i
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		}
	}
	return len(text)
}
