package dochtml

import (
	"strconv"
	"strings"
	"unicode"

	"gongzhi/internal/document/docx"
)

// symbolFonts are the fonts whose letters are pictures, with the Unicode characters for those that forms use. Browsers
// do not print these fonts reliably.
var symbolFonts = map[string]map[rune]rune{
	"Symbol": {0x2D: '−', 0xA3: '≤', 0xAE: '→', 0xB0: '°', 0xB1: '±', 0xB3: '≥', 0xB4: '×', 0xB7: '•', 0xD6: '√'},
	"Wingdings": {
		0x28: '☎', 0x6C: '●', 0x6E: '■', 0x6F: '□', 0x71: '❑', 0x75: '◆', 0x76: '❖', 0x9F: '•', 0xA1: '○', 0xA7: '▪',
		0xA8: '□', 0xAB: '★', 0xB2: '✧', 0xD8: '➢', 0xFB: '✗', 0xFC: '✓', 0xFD: '☒', 0xFE: '☑', 0x81: '①', 0x82: '②',
		0x83: '③', 0x84: '④', 0x85: '⑤', 0x86: '⑥', 0x87: '⑦', 0x88: '⑧', 0x89: '⑨', 0x8A: '⑩',
	},
	"Wingdings 2": {
		0x4F: '✗', 0x50: '✓', 0x51: '☒', 0x52: '☑', 0x53: '☒', 0x54: '☒', 0x98: '●', 0x99: '○', 0xA2: '■', 0xA3: '□',
		0x6A: '①', 0x6B: '②', 0x6C: '③', 0x6D: '④', 0x6E: '⑤', 0x6F: '⑥', 0x70: '⑦', 0x71: '⑧', 0x72: '⑨', 0x73: '⑩',
	},
	"Wingdings 3": {},
	"Webdings":    {},
}

func latinFont(props *docx.Node) string { return props.Child("w:rFonts").Attr("w:ascii") }

// translateSymbols returns the characters that a text looks like in a font. If it does not know one, it writes □
// and returns false.
func translateSymbols(text, font string) (translated string, known bool) {
	const privateArea = 0xF000 // where Word also puts the characters of such fonts
	symbols, isSymbolic := symbolFonts[font]
	if !isSymbolic {
		return text, true
	}

	known = true
	translated = strings.Map(func(r rune) rune {
		if r&^0xFF == privateArea {
			r -= privateArea
		}
		if r > unicode.MaxLatin1 || r == ' ' {
			return r
		}
		if symbol, ok := symbols[r]; ok {
			return symbol
		}
		known = false
		return '□'
	}, text)

	return translated, known
}

// characters returns the text of a w:t or w:sym element in a run with the properties props. See translateSymbols.
func characters(n, props *docx.Node) (text string, known bool) {
	if n.Name != "w:sym" {
		return translateSymbols(n.Text, latinFont(props))
	}
	code, _ := strconv.ParseUint(n.Attr("w:char"), 16, 16) // a malformed code is 0
	text, known = translateSymbols(string(rune(code)), n.Attr("w:font"))
	return text, known && !strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Co, r) })
}
