package elections

import "strings"

// JoinBoxName joins the name of a station and a text about its box. If the name ends in 票箱, the text loses its own
// leading 票箱 or 的票箱.
func JoinBoxName(station, text string) string {
	rest, isAboutBox := strings.CutPrefix(strings.TrimPrefix(text, "的"), "票箱")
	if isAboutBox && strings.HasSuffix(station, "票箱") {
		return station + rest
	}
	return station + text
}
