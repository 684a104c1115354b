package spreadsheet

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
)

// Many programs export an HTML page under the name .xls. This file reads the few CSS properties that matter when such
// a page is imported as a table.

// maxFormat limits the bytes of a number format, which is looked up for each cell of its class.
const maxFormat = 1024

// appearance is what the CSS of an element says that matters to a table.
type appearance struct {
	decoration string // "line-through", "none", or "" if it is not set
	format     string // the format of a number, as in a workbook
	hidden     bool
	overflow   bool // Excel spans the cell over empty neighbours only to let its text overflow
}

var (
	cssComment     = regexp.MustCompile(`(?s)/\*.*?\*/|<!--|-->`)
	cssDeclaration = regexp.MustCompile(`([\w-]+)\s*:\s*((?:"(?:[^"\\]|\\.)*"|\\.|[^;])*)`)
	cssEscape      = regexp.MustCompile(`\\(?:[0-9A-Fa-f]{4}|.)`) // Excel writes four digits and no space after them
	// classSelector matches a selector that applies to the elements of a class, or to the cells in them.
	classSelector = regexp.MustCompile(`\.([\w-]+)(?:[\s>]+t[dh])?$`)
)

// parseAppearance returns the strike-through, number format, hiding and overflow that CSS declarations set.
func parseAppearance(declarations string) (a appearance) {
	for _, m := range cssDeclaration.FindAllStringSubmatch(declarations, 200) {
		value := strings.ToLower(strings.TrimSpace(m[2]))
		switch strings.ToLower(m[1]) {
		case "text-decoration", "text-decoration-line":
			a.decoration = "none"
			if strings.Contains(value, "line-through") {
				a.decoration = "line-through"
			}
		case "text-line-through":
			if value != "none" {
				a.decoration = "line-through"
			}
		case "display":
			a.hidden = strings.HasPrefix(value, "none")
		case "mso-ignore":
			a.overflow = strings.Contains(value, "span")
		case "mso-number-format":
			if len(value) > maxFormat {
				continue
			}
			a.format = cssEscape.ReplaceAllStringFunc(strings.Trim(strings.TrimSpace(m[2]), `"'`),
				func(escape string) string {
					if n, err := strconv.ParseUint(escape[1:], 16, 16); err == nil && len(escape) == 5 {
						return string(rune(n))
					}
					return escape[1:]
				})
		}
	}
	return a
}

func (a appearance) overriddenBy(later appearance) appearance {
	return appearance{
		decoration: cmp.Or(later.decoration, a.decoration),
		format:     cmp.Or(later.format, a.format),
		hidden:     a.hidden || later.hidden,
		overflow:   a.overflow || later.overflow,
	}
}

// readClasses adds the class rules of a style sheet to classes.
func readClasses(classes map[string]appearance, css string) {
	for rule := range strings.SplitSeq(cssComment.ReplaceAllString(css, ""), "}") {
		at := strings.LastIndexByte(rule, '{')
		if at < 0 {
			continue
		}
		a := parseAppearance(rule[at+1:])
		for selector := range strings.SplitSeq(rule[:at], ",") {
			m := classSelector.FindStringSubmatch(strings.TrimSpace(selector))
			if m != nil && len(classes) < maxStyles {
				classes[m[1]] = classes[m[1]].overriddenBy(a)
			}
		}
	}
}
