package fill

import (
	"strconv"
	"strings"

	"gongzhi/internal/domain/document/docx"
)

func newInlinePicture(img Image, name string) *docx.Node {
	const emuPerMillimetre = 36000
	n := docx.New
	size := []string{"cx", strconv.Itoa(img.Width * emuPerMillimetre), "cy", strconv.Itoa(img.Height * emuPerMillimetre)}
	picture := n("pic:pic").Add(
		n("pic:nvPicPr").Add(n("pic:cNvPr", "id", "0", "name", name), n("pic:cNvPicPr")),
		n("pic:blipFill").Add(&docx.Node{Name: "a:blip", Image: &docx.Image{Format: "png", Data: img.PNG}}, n("a:stretch").Add(n("a:fillRect"))),
		n("pic:spPr").Add(n("a:xfrm").Add(n("a:off", "x", "0", "y", "0"), n("a:ext", size...)), n("a:prstGeom", "prst", "rect")))
	return n("w:drawing").Add(n("wp:inline", "distT", "0", "distB", "0", "distL", "0", "distR", "0").Add(n("wp:extent", size...), n("wp:docPr", "id", "1", "name", name, "descr", name),
		n("a:graphic").Add(n("a:graphicData", "uri", "http://schemas.openxmlformats.org/drawingml/2006/picture").Add(picture))))
}

// listCounts holds the number of items so far in each numbered list, by level.
type listCounts map[string]*[9]int

// nextNumber counts one more paragraph of a list, restarts the deeper levels, and returns its number, such as （二）, or a bullet.
func (c listCounts) nextNumber(item docx.ListItem) string {
	if c[item.List] == nil {
		c[item.List] = new([9]int)
	}
	seen := c[item.List]
	seen[item.Level]++
	clear(seen[item.Level+1:])
	own := item.Levels[item.Level]
	if own.Val("w:numFmt") == "bullet" {
		return "• "
	}
	text := excerpt(own.Val("w:lvlText"))
	for i, level := range item.Levels {
		text = strings.ReplaceAll(text, "%"+strconv.Itoa(i+1), formatNumeral(level.Child("w:start").Int("w:val")+max(1, seen[i])-1, level.Val("w:numFmt")))
	}
	if own.Val("w:suff") == "nothing" {
		return text
	}
	return text + " "
}

// formatNumeral writes n in a Word numbering format (w:numFmt): 二, ②, b or B. It falls back to decimal digits.
func formatNumeral(n int, format string) string {
	switch {
	case n < 1 || n > 99:
	case strings.Contains(format, "Counting"):
		digits := []string{"", "一", "二", "三", "四", "五", "六", "七", "八", "九"}
		if n < 10 {
			return digits[n]
		}
		return strings.TrimPrefix(digits[n/10], "一") + "十" + digits[n%10]
	case strings.HasPrefix(format, "decimalEnclosedCircle") && n <= 20:
		return string(rune('①' + n - 1))
	case format == "lowerLetter" && n <= 26:
		return string(rune('a' + n - 1))
	case format == "upperLetter" && n <= 26:
		return string(rune('A' + n - 1))
	}
	return strconv.Itoa(n)
}
