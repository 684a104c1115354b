package archive

import (
	"bytes"
	"encoding/json"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Redaction keeps the number of characters and all that surrounds them. So Sign gathers the private members of a form
// at its start, and pads them with spaces to one length, even if there are none. BlackOut redacts the members, with
// their names, and the spaces. The ids of the attachments that came with a form are treated in the same way, because
// they would tell the number of private ones.

// formStart matches the start of a form object in the JSON files. The keys are those of the application (form), of a
// correction (fields), and of the values that the workflow received (facts).
var formStart = regexp.MustCompile(`"(?:form|fields|facts)":\s*\{`)

// takesUploads matches an event with which private attachments may have come: the first, and any with a form.
var takesUploads = regexp.MustCompile(`"seq":1,|` + formStart.String())

// memberName matches the name of an object's member, up to its value.
var memberName = regexp.MustCompile(`"([^"\\]+)": *`)

// Numbers of characters. What is private in a form or in a table's row is padded to a multiple of its block.
const (
	formBlock    = 4096
	rowBlock     = 128
	leastPadding = 64
)

// padding matches the spaces that pad has added, and the ids of attachments before them.
var padding = regexp.MustCompile(
	`(?:"(?:files|attachments)":(?:null|\[[^\]]*\]),?)?` + strings.Repeat(" ", leastPadding) + "+",
)

// findForms returns the byte ranges of the JSON form objects in text. It does not use a JSON decoder, because a text
// that was redacted before is no longer valid JSON.
func findForms(text []byte) (ranges [][2]int) {
	end := 0
	for _, form := range formStart.FindAllIndex(text, -1) {
		if form[0] < end { // a field of the form before
			continue
		}

		start := form[1] - 1
		end = start + valueLength(text[start:])
		ranges = append(ranges, [2]int{start, end})
	}
	return ranges
}

// privateMembers returns two byte ranges for each of the named fields and table columns in the forms of text: that of
// the member with its comma, and that of its value.
func privateMembers(text []byte, fields []string) (ranges [][]int) {
	for _, form := range findForms(text) {
		start, covered := form[0], form[0]
		for _, member := range memberName.FindAllSubmatchIndex(text[start:form[1]], -1) {
			name := string(text[start+member[2] : start+member[3]])
			from := start + member[1]
			if from <= covered || !slices.Contains(fields, name) {
				continue
			}

			to := from + valueLength(text[from:])
			covered = to
			if bytes.HasPrefix(text[to:], []byte(",")) {
				covered++
			}
			ranges = append(ranges, []int{start + member[0], covered, from, to})
		}
	}
	return ranges
}

// padTexts pads the forms of the JSON texts, and the text Sensitive, whose names may come from private fields.
func (a *Archive) padTexts() {
	fields := strings.Fields(string(a.Texts[Private]))
	if len(fields) == 0 {
		return
	}

	a.Texts[Sensitive] = pad(a.Texts[Sensitive], formBlock)
	for name, text := range a.Texts {
		switch path.Ext(name) {
		case ".json":
			a.Texts[name] = padObject(padForms(text, fields), []string{"attachments"}, formBlock)
		case ".ndjson":
			events := bytes.Split(text, []byte("\n"))
			for i, event := range events {
				if takesUploads.Match(event) {
					events[i] = padObject(padForms(event, fields), []string{"files"}, formBlock)
				}
			}
			a.Texts[name] = bytes.Join(events, []byte("\n"))
		}
	}
}

// padForms returns text with each of its forms padded.
func padForms(text []byte, fields []string) (padded []byte) {
	copied := 0
	for _, form := range findForms(text) {
		padded = append(padded, text[copied:form[0]]...)
		padded = append(padded, padObject(text[form[0]:form[1]], fields, formBlock)...)
		copied = form[1]
	}
	return append(padded, text[copied:]...)
}

// pad returns text with spaces up to a multiple of block characters.
func pad(text []byte, block int) []byte {
	spaces := leastPadding + block - (utf8.RuneCount(text)+leastPadding)%block
	return slices.Concat(text, bytes.Repeat([]byte(" "), spaces))
}

// padObject returns an equal JSON object that begins with the named members and their padding. It sorts the other
// members, because the store does so only in a form that has private ones. What is no object is returned unchanged.
func padObject(object []byte, fields []string, block int) []byte {
	var members map[string]json.RawMessage
	if json.Unmarshal(object, &members) != nil || members == nil {
		return object
	}

	inner := string(object[1 : len(object)-1])
	indent, colon := inner[:len(inner)-len(strings.TrimLeft(inner, " \n"))], ":"
	if indent != "" {
		colon = ": "
	}

	var private, public []string
	for _, name := range slices.Sorted(maps.Keys(members)) {
		quoted, _ := json.Marshal(name) // a string cannot fail
		if slices.Contains(fields, name) {
			value, _ := json.Marshal(members[name]) // it was just decoded
			private = append(private, string(quoted)+":"+string(value))
		} else {
			public = append(public, indent+string(quoted)+colon+string(padRows(members[name], name, fields)))
		}
	}

	rest := strings.Join(public, ",")
	if rest != "" {
		private = append(private, "") // for the comma before the rest
		rest += inner[len(strings.TrimRight(inner, " \n")):]
	}
	return slices.Concat([]byte("{"), pad([]byte(strings.Join(private, ",")), block), []byte(rest+"}"))
}

// padRows pads each row of a table if fields names columns of it, as table.column.
func padRows(value []byte, table string, fields []string) (padded []byte) {
	var columns []string
	for _, field := range fields {
		if column, found := strings.CutPrefix(field, table+"."); found {
			columns = append(columns, column)
		}
	}

	var rows []json.RawMessage
	if len(columns) == 0 || json.Unmarshal(value, &rows) != nil {
		return value
	}

	for _, row := range rows {
		before, after, _ := bytes.Cut(value, row)
		padded = append(append(padded, before...), padObject(row, columns, rowBlock)...)
		value = after
	}
	return append(padded, value...)
}

// chineseWord matches two Chinese characters in a row. A value without them, such as a code or 无, occurs
// elsewhere by chance.
var chineseWord = regexp.MustCompile(`\p{Han}{2}`)

// privateTexts returns the distinct values of the named form fields. It omits values without two Chinese
// characters in a row.
func (a *Archive) privateTexts(fields []string) (texts []string) {
	for _, content := range a.Texts {
		for _, at := range privateMembers(content, fields) {
			var text string
			if json.Unmarshal(content[at[2]:at[3]], &text) == nil && chineseWord.MatchString(text) {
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
