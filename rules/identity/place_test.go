package identity

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func place(text string) Place {
	parts := strings.Split(text, "|")
	return Place{Building: parts[0], Stair: parts[1], Floor: parts[2], Room: parts[3]}
}

// TestPlace_Key is the same for one home however it is written, and another for each other home.
func TestPlace_Key(t *testing.T) {
	t.Parallel()
	keys := map[string]string{}
	for _, homes := range [][]string{
		{
			"1|1|1|101", "01|01|01|0101", "1号楼|1单元|1层|101室", "一号楼|一单元|一层|101", "1栋|1||101", "１幢|1 单元|1F|101 室",
			"1#|1|1|1-1-101", "第1幢|1单元|1|01", "1-1||1|101", "1|1|1|1-101", "1|1门|1|101户", "1|1梯|1|1单元101",
			"壹号楼|1|1|一〇一", "1|1|1|1O1",
		},
		{"1|2|1|101"},
		{"11|1|1|101", "十一号楼|1|1|101"},
		{"1|1|12|1201", "1|1|12层|01"},
		{"A|1|1|101", "a座|1|1|101"},
		{"2|1|1|101", "2|1|1|1-101", "2|1|1|2-1-101"},
		{"1|3|1|1A", "1|3|1|1-A"},
		{"1|1|1|1A"},
		{"1|1|1|A"},
		{"东区1号楼|1|1|101"},
		{"西区1号楼|1|1|101"},
		{"1|1|1|101A", "1|1|1|101-A", "1|1|1|0101a室"},
		{"1|1|1|商铺101"},
	} {
		for _, home := range homes {
			assert.Equal(t, place(homes[0]).Key(), place(home).Key(), home)
		}
		key := place(homes[0]).Key()
		assert.Empty(t, keys[key], homes[0])
		keys[key] = homes[0]
	}

	for floor, want := range map[string]int{
		"2层":   2,
		"02":   2,
		"二层":   2,
		"-1":   -1,
		"负一层":  -1,
		"B1":   -1,
		"地下1层": -1,
		"12F":  12,
	} {
		level, known := Place{Floor: floor}.Level()
		assert.True(t, known)
		assert.Equal(t, want, level, floor)
	}

	_, known := Place{Floor: "夹层"}.Level()
	assert.False(t, known)
}

// TestPlace_Shorter finds the names that a home may have too, and none for a home of which every word counts.
func TestPlace_Shorter(t *testing.T) {
	t.Parallel()
	for home, want := range map[string]string{
		"1|1|1|101":         "",
		"1号楼|1单元|1|0101室":   "",
		"A座|1|1|101B":       "",
		"1||1|2-101":        "",
		"示例花园1号楼|1|1|101":   "1 1 101 示例花园/",
		"示例花园二期1号楼|1|1|101": "1 1 101 示例花园2期/",
		"1号楼商铺|1|1|101":     "1 1 101 商铺/",
		"1|1|1|东101":        "1 1 101 /东",
		"1|1|2|2-201":       "1 1 201 /2",
		"1|2|1|1-101":       "1 2 101 /1",
		"示例花园1|1|1|101复式":   "1 1 101 复式 示例花园/, 示例花园 1 1 101 /复式, 1 1 101 示例花园/复式",
		"地下车库|||101":        "",
	} {
		var got []string
		for _, s := range place(home).Shorter() {
			got = append(got, s.Key+" "+s.Building+"/"+s.Room)
		}
		assert.Equal(t, want, strings.Join(got, ", "), home)
	}
}

// TestPlace_Order walks the stairs.
func TestPlace_Order(t *testing.T) {
	t.Parallel()
	walk := []string{
		"1|1|-2|2", "1|1|-1|1", "1|1|1|101", "1|1|1|102", "1号楼|1|2|201", "1|1|9|901", "1|1|10|1001", "1|1||1101",
		"1|1|12|1201", "1|2|1|101", "2|1|1|101", "10|1|1|101", "A|1|1|101", "B座|1|1|101",
	}
	order := slices.Clone(walk)
	slices.Reverse(order)
	slices.SortFunc(order, func(a, b string) int { return strings.Compare(place(a).Order(), place(b).Order()) })
	require.Equal(t, walk, order)
	assert.Less(t, Order("2-101"), Order("10-101"))
}

// FuzzPlace reads any text.
func FuzzPlace(f *testing.F) {
	f.Add("一号楼", "1单元", "负一层", "0101室")
	f.Fuzz(func(t *testing.T, building, stair, floor, room string) {
		p := Place{building, stair, floor, room}
		require.Equal(t, p.Key(), p.Key())
		require.NotEmpty(t, p.Order())
		for _, s := range p.Shorter() {
			require.NotEmpty(t, s.Building+s.Room)
			require.Less(t, len(s.Key), len(p.Key()))
		}
	})
}

// TestPlace_Rooms finds the homes of which one was made.
func TestPlace_Rooms(t *testing.T) {
	t.Parallel()
	for room, want := range map[string]string{
		"101/102":     "101 102",
		"101、102室":    "101 102",
		"101室，102室":   "101 102",
		"101/02":      "101 102",
		"1201、02、03":  "1201 1202 1203",
		"101-102":     "101 102",
		"101～102":     "101 102",
		"101和102":     "101 102",
		"1-1-101/102": "1-1-101 102",
		"A101+A102":   "A101 A102",
		"101":         "",
		"1-101":       "",
		"101-1":       "",
		"101-201":     "",
		"2-1201":      "",
		"A-101":       "",
		"101/":        "",
		"/":           "",
		"商铺和车位":       "",
		"101/复式":      "",
	} {
		var got []string
		for _, p := range (Place{Building: "1", Room: room}).Rooms() {
			got = append(got, p.Room)
			assert.Equal(t, "1", p.Building)
		}
		assert.Equal(t, want, strings.Join(got, " "), room)
	}
}
