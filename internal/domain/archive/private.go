package archive

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// This file finds the values of a form's private fields in the JSON texts of an archive, so that Sign can pad them and
// BlackOut can redact them.

// formStart matches the start of a form object in the JSON files. The keys are those of the application (form), of a
// correction (fields), and of the values that the workflow received (facts).
var formStart = regexp.MustCompile(`"(?:form|fields|facts)":\s*\{`)

// memberName matches the name of an object's member, up to its value.
var memberName = regexp.MustCompile(`"([^"\\]+)": *`)

// paddedLength is the number of characters to a multiple of which a private value is padded. No choice is longer.
const paddedLength = 64

// privateValues returns the byte ranges of the values of the named fields and table columns in each JSON form object in
// text, with their quotes and padding. It does not use a JSON decoder, because a text that was redacted before is no
// longer valid JSON.
func privateValues(text []byte, fields []string) (ranges [][]int) {
	end := 0
	for _, form := range formStart.FindAllIndex(text, -1) {
		if form[0] < end { // a field of the form before
			continue
		}

		start := form[1] - 1
		end = start + valueLength(text[start:])
		covered := start
		for _, member := range memberName.FindAllSubmatchIndex(text[start:end], -1) {
			name := string(text[start+member[2] : start+member[3]])
			from := start + member[1]
			if from > covered && slices.Contains(fields, name) {
				covered = from + valueLength(text[from:])
				ranges = append(ranges, []int{from, covered})
			}
		}
	}
	return ranges
}

// padPrivateValues returns text with spaces after the values of the named fields. Redaction keeps the number of
// characters, which would otherwise tell true from false, and one choice from another.
func padPrivateValues(text []byte, fields []string) (padded []byte) {
	copied := 0
	for _, at := range privateValues(text, fields) {
		length := utf8.RuneCount(text[at[0]:at[1]])
		padded = append(padded, text[copied:at[1]]...)
		padded = append(padded, strings.Repeat(" ", paddedLength-length%paddedLength)...)
		copied = at[1]
	}
	return append(padded, text[copied:]...)
}

// chineseWord matches two Chinese characters in a row. A value without them, such as a code or 无, occurs
// elsewhere by chance.
var chineseWord = regexp.MustCompile(`\p{Han}{2}`)

// privateTexts returns the distinct values of the named form fields. It omits values without two Chinese
// characters in a row.
func (a *Archive) privateTexts(fields []string) (texts []string) {
	for _, content := range a.Texts {
		for _, at := range privateValues(content, fields) {
			var text string
			if json.Unmarshal(content[at[0]:at[1]], &text) == nil && chineseWord.MatchString(text) {
				texts = append(texts, text)
			}
		}
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}

// valueLength returns the number of bytes before the comma, brace or line break that follows text's first value.
func valueLength(text []byte) int {
	depth, quoted := 0, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case depth == 0 && (c == ',' || c == '}' || c == '\n'):
			return i
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		}
	}
	return len(text)
}
