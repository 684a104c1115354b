package identity

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"
)

var (
	roomMark  = regexp.MustCompile(`\s*[/、,;&+和与]\s*`)
	roomRange = regexp.MustCompile(`^([0-9]+)([0-9]{2})\s*[-~至]\s*([0-9]+)([0-9]{2})$`)
	lastRoom  = regexp.MustCompile(`^(.*[^0-9A-Z])?([A-Z]?[0-9]+[A-Z]?)(?:室|号|号房|房)?$`)
	nextRoom  = regexp.MustCompile(`^[A-Z]?[0-9]+[A-Z]?(?:室|号|号房|房)?$`)
)

// Rooms splits a merged home into its original homes: 101 and 102 for 101/102, 101、02 or 101-102, and four for
// 201-204. It returns nil for a single home.
func (p Place) Rooms() []Place {
	if isDigits(p.Room) || !strings.ContainsAny(p.Room, "/／、,，;；&＆+＋和与-－~～至") {
		return nil
	}

	text := strings.ToUpper(strings.TrimSpace(norm.NFKC.String(p.Room)))
	texts := roomMark.Split(text, -1)
	// on one floor
	if m := roomRange.FindStringSubmatch(strings.TrimRight(text, "室号房")); m != nil && m[1] == m[3] && m[2] != m[4] {
		texts = roomsBetween(m[1], m[2], m[4])
	}

	first := lastRoom.FindStringSubmatch(texts[0])
	if len(texts) < 2 || first == nil {
		return nil
	}

	rooms := make([]Place, len(texts))
	for i, text := range texts {
		if i > 0 && !nextRoom.MatchString(text) {
			return nil
		}
		text = strings.TrimRight(text, "室号房")
		if i > 0 && len(text) < len(first[2]) {
			text = first[2][:len(first[2])-len(text)] + text
		}
		rooms[i] = p
		rooms[i].Room = text
	}

	return rooms
}

// roomsBetween returns the rooms of a floor from one number of two digits to another. Of a falling range it
// returns only the ends.
func roomsBetween(floor, from, to string) []string {
	first, _ := strconv.Atoi(from) // roomRange matches only digits
	last, _ := strconv.Atoi(to)
	rooms := []string{floor + from}
	for n := first + 1; n < last; n++ {
		rooms = append(rooms, fmt.Sprintf("%s%02d", floor, n))
	}
	return append(rooms, floor+to)
}
