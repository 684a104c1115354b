package identity

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gongzhi/rules/pattern"
)

// Place is the location of a home as a list has it. Stair is the stairway or entrance of the building (单元). Parts
// that the list does not have are empty.
type Place struct {
	Building, Stair, Floor, Room string
}

// Key returns a normalized key that is equal for the same home, however it is written: 1, 1, 1, 101 and 1号楼, 1单元,
// 一层, 0101室. Floor counts only to complete a room number below 100: room 2 on floor 3 is 302.
func (p Place) Key() string {
	hasFloorInRoom := isDigits(p.Room) && len(trimZeros(p.Room)) > 2
	if hasFloorInRoom && isDigits(p.Building) { // as most homes are written
		if p.Stair == "" {
			return trimZeros(p.Building) + " " + trimZeros(p.Room)
		}
		if isDigits(p.Stair) {
			return trimZeros(p.Building) + " " + trimZeros(p.Stair) + " " + trimZeros(p.Room)
		}
	}
	building, stair, room := p.parts()
	return strings.Join(slices.Concat(building, stair, room), " ")
}

// IsSameBuilding reports whether two texts name the same building, such as 5, 5号楼 and ５栋.
func IsSameBuilding(a, b string) bool { return slices.Equal(addressWords(a), addressWords(b)) }

// KeyWithoutStair returns a key as Key does, but from building and room only, without the stair (单元).
func (p Place) KeyWithoutStair() string {
	building, _, room := p.parts()
	return strings.Join(slices.Concat(building, room), " ")
}

// parts splits building, stair and room with addressWords. It drops a building or stair that the room repeats at its
// start, and adds the floor to a room number below 100: room 2 on floor 3 is 302.
func (p Place) parts() (building, stair, room []string) {
	building = addressWords(p.Building)
	stair = addressWords(p.Stair)
	room = addressWords(p.Room)
	before := slices.Concat(building, stair)
	// the room is written with its building, with its stair, or with both
	for n := min(len(before), len(room)-1); n > 0; n-- {
		if slices.Equal(room[:n], before[len(before)-n:]) && (n == len(before) || isDigits(room[n])) {
			room = room[n:]
			break
		}
	}

	if len(room) == 1 { // 2 on the third floor is 302
		if n, err := strconv.Atoi(room[0]); err == nil && n < 100 {
			if floor, known := parseFloor(p.Floor); known && floor > 0 {
				room = []string{strconv.Itoa(floor*100 + n)}
			}
		}
	}

	return building, stair, room
}

// Door returns the room qualified by its floor, so that it is unique within a stair: 302 for 2 on the third floor,
// 3层东户 for 东户.
func (p Place) Door() string {
	floor, known := parseFloor(p.Floor)
	room := addressWords(p.Room)
	if !known || len(room) != 1 {
		return p.Room
	}
	n, err := strconv.Atoi(room[0])
	switch {
	case err == nil && n < 100 && floor > 0:
		return strconv.Itoa(floor*100 + n)
	case err != nil && !strings.ContainsAny(room[0], "0123456789"):
		return strconv.Itoa(floor) + "层" + p.Room
	}
	return p.Room
}

// Shorter is an alternative key of a home, with words removed that may be redundant.
type Shorter struct {
	Key      string
	Building string // the words of the building that are left out: 示例花园 of 示例花园1号楼
	Room     string // those of the room: 东 of 东101, or 2 of 2-201
}

// Shorter returns the keys that the home would have without words that may be redundant, such as an estate's name. Only
// a user can tell whether those words matter: 商铺101 may be another home than 101.
func (p Place) Shorter() []Shorter {
	if isDigits(p.Building) && isDigits(p.Room) {
		return nil
	}

	building, stair, room := p.parts()
	shortBuilding, shortRoom := building, slices.DeleteFunc(slices.Clone(room), hasHan)
	if at := lastHanIndex(building); at == len(building)-1 { // 1号楼高层
		shortBuilding = slices.DeleteFunc(slices.Clone(building), hasHan)
	} else { // 示例花园1号楼, 二期1号楼
		shortBuilding = building[at+1:]
	}

	// 2-201 on the second floor, 1-201 in building 1
	if n := len(shortRoom); n > 1 && len(stair) > 0 && isDigits(shortRoom[0]) {
		door, err := strconv.Atoi(shortRoom[n-1])
		if (err == nil && shortRoom[0] == strconv.Itoa(door/100)) || slices.Contains(building, shortRoom[0]) {
			shortRoom = shortRoom[1:]
		}
	}

	ways := []struct{ building, room []string }{{shortBuilding, room}, {building, shortRoom}}
	if len(shortBuilding) < len(building) && len(shortRoom) < len(room) {
		ways = append(ways, struct{ building, room []string }{shortBuilding, shortRoom})
	}

	var all []Shorter
	for _, s := range ways {
		if len(s.building) == 0 || len(s.room) == 0 || len(s.building)+len(s.room) == len(building)+len(room) {
			continue
		}
		all = append(all, Shorter{
			Key:      strings.Join(slices.Concat(s.building, stair, s.room), " "),
			Building: strings.Join(omittedWords(building, s.building), ""),
			Room:     strings.Join(omittedWords(room, s.room), ""),
		})
	}

	return all
}

func hasHan(word string) bool { return strings.ContainsFunc(word, isHan) }

// lastHanIndex returns the index of the last word with a Han character, or -1.
func lastHanIndex(words []string) int {
	for i, word := range slices.Backward(words) {
		if hasHan(word) {
			return i
		}
	}
	return -1
}

// omittedWords returns the words that are missing from shorter, a subsequence of words.
func omittedWords(words, shorter []string) []string {
	var out []string
	for i := len(words) - 1; i >= 0; i-- {
		if n := len(shorter); n > 0 && shorter[n-1] == words[i] {
			shorter = shorter[:n-1]
			continue
		}
		out = append([]string{words[i]}, out...)
	}
	return out
}

// Level returns the floor, if known; basements are negative. Two homes with one Key may be on different floors.
func (p Place) Level() (int, bool) { return parseFloor(p.Floor) }

// Order returns a sort key in walking order: by building, stair, floor and room, comparing numbers numerically.
func (p Place) Order() string {
	floor, known := parseFloor(p.Floor)
	room := addressWords(p.Room)
	if !known && len(room) > 0 {
		if n, err := strconv.Atoi(room[len(room)-1]); err == nil {
			floor = n / 100 // 1201 is on the twelfth
		}
	}
	end := string(rune(partEnd))
	return Order(p.Building) + end + Order(p.Stair) + end + sortKey(strconv.Itoa(floor)) + end + Order(p.Room) + end
}

// Order returns a natural sort key for a code: 2-101 sorts before 10-101.
func Order(code string) string {
	var b strings.Builder
	for _, word := range addressWords(code) {
		b.WriteString(sortKey(word))
	}
	return b.String()
}

// Bytes with which sortable parts begin: shorter lists come first, then numbers by their length, then texts.
const (
	partEnd    = 0x01
	numberMark = 0x20
	textMark   = 0x7f
)

// sortKey encodes one word of an address so that byte order is natural order: numbers by value, then texts.
func sortKey(word string) string {
	n, err := strconv.Atoi(word)
	switch {
	case err != nil:
		return string(rune(textMark)) + word + string(rune(partEnd))
	case n < 0:
		digits := []byte(word[1:])
		for i := range digits {
			digits[i] = '9' - digits[i] + '0'
		}
		return string(rune(numberMark-len(digits))) + string(digits)
	}
	return string(rune(numberMark+len(word))) + word
}

var (
	// unitWords are the words that only say what a number counts.
	unitWords = strings.NewReplacer("号楼", " ", "单元", " ", "号房", " ", "栋", " ", "幢", " ", "座", " ", "楼", " ",
		"室", " ", "号", " ", "层", " ", "第", " ", "房间", " ", "房", " ", "门栋", " ", "门洞", " ", "门", " ", "梯",
		" ", "户", " ")
	basementFloor = pattern.MustCompile(`^\s*(?:-|负|地下|B)\s*([0-9]+)`)
	upperFloor    = pattern.MustCompile(`^\s*(?:第|F|L)?\s*([0-9]+)`)
)

// addressWords splits a part of an address into Arabic numbers and texts. It drops leading zeros and unit words
// such as 号楼 or 室.
func addressWords(part string) []string {
	if part == "" {
		return nil
	}
	if isDigits(part) {
		return []string{trimZeros(part)}
	}

	if !isHyphenatedDigits(part) {
		part = unitWords.Replace(toArabicNumerals(strings.ToUpper(norm.NFKC.String(part))))
	}

	found := splitWords(part)
	for i, word := range found {
		if isDigits(word) {
			found[i] = trimZeros(word)
		}
	}

	return found
}

// isHyphenatedDigits reports whether a text has nothing but digits and hyphens: 3-1-201.
func isHyphenatedDigits(text string) bool { return strings.Trim(text, "0123456789-") == "" }

func isDigits(part string) bool {
	return part != "" && !strings.ContainsFunc(part, func(r rune) bool { return r < '0' || r > '9' })
}

func trimZeros(digits string) string {
	return cmp.Or(strings.TrimLeft(digits, "0"), "0")
}

// parseFloor reads a floor; those below the ground are negative.
func parseFloor(floor string) (int, bool) {
	if floor == "" {
		return 0, false
	}
	if isDigits(floor) {
		n, err := strconv.Atoi(floor)
		return n, err == nil
	}

	floor = toArabicNumerals(strings.ToUpper(norm.NFKC.String(floor)))
	sign, match := -1, basementFloor.FindStringSubmatch(floor)
	if match == nil {
		sign, match = 1, upperFloor.FindStringSubmatch(floor)
	}

	if match == nil {
		return 0, false
	}
	n, err := strconv.Atoi(match[1])
	return sign * n, err == nil
}

var (
	numeral = pattern.MustCompile(`[一二三四五六七八九十]+`)
	// speltDigits is a number of which each digit is named: 一〇一. The formal numerals are those of contracts.
	speltDigits = pattern.MustCompile(`[一二三四五六七八九]+[〇零][〇零一二三四五六七八九]*`)
	digit       = strings.NewReplacer("〇", "0", "零", "0", "一", "1", "二", "2", "三", "3", "四", "4", "五", "5",
		"六", "6", "七", "7", "八", "8", "九", "9")
	formalNumerals = strings.NewReplacer("壹", "一", "贰", "二", "叁", "三", "肆", "四", "伍", "五", "陆", "六", "柒",
		"七", "捌", "八", "玖", "九", "拾", "十")
	// letterO stands among digits for a zero.
	letterO = pattern.MustCompile(`([0-9])O([0-9])`)
)

// toArabicNumerals rewrites Chinese numbers up to 99, and those spelt digit by digit, in Arabic numerals.
func toArabicNumerals(text string) string {
	if isHyphenatedDigits(text) {
		return text
	}
	text = letterO.ReplaceAllString(speltDigits.ReplaceAllStringFunc(formalNumerals.Replace(text), digit.Replace),
		"${1}0$2")
	return numeral.ReplaceAllStringFunc(text, func(row string) string {
		tens, ones, cut := strings.Cut(row, "十")
		if !cut {
			tens, ones = "", row
		}

		digit := func(s string) (int, bool) {
			if s == "" {
				return 0, true
			}
			i := strings.Index("一二三四五六七八九", s)
			return i/len("一") + 1, i >= 0 && len(s) == len("一")
		}

		t, okT := digit(tens)
		if cut && tens == "" {
			t = 1
		}
		o, okO := digit(ones)
		if !okT || !okO {
			return row
		}

		return strconv.Itoa(10*t + o)
	})
}

// groupWords say no more than that a number is that of a group of residents.
var groupWords = pattern.MustCompile(`第|居民|村民|小组|组|\s`)

// GroupKey returns a key that is equal for the same group of residents, however it is written: 1组, 一组, 第一居民小组.
func GroupKey(group string) string {
	return cmp.Or(strings.Join(addressWords(groupWords.ReplaceAllString(group, " ")), " "), group)
}

// String returns building, stair and room as they are written, joined with hyphens: 3-1-201.
func (p Place) String() string {
	return strings.Join(
		slices.DeleteFunc([]string{p.Building, p.Stair, p.Room}, func(part string) bool { return part == "" }), "-",
	)
}
