package identity

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// mentioned reads mentions, «name/number» or «name/number/circle» each.
func mentioned(t *testing.T, texts ...string) []Mention {
	t.Helper()
	mentions := make([]Mention, len(texts))
	for i, text := range texts {
		parts := append(strings.Split(text, "/"), "", "")
		number, why := ReadNumber(parts[1])
		require.Empty(t, why, text)
		mentions[i] = Mention{Name: parts[0], Number: number, Circle: parts[2]}
	}
	return mentions
}

// TestCompare tells people apart, and asks where nobody can. An answer is «yes» to the questions of its
// number, counted from 0.
func TestCompare(t *testing.T) {
	t.Parallel()
	const x, y = "990101197001010015", "990101198502020015"
	const mask, thin = "990101********0015", "9901***********015"
	for name, test := range map[string]struct {
		mentions []string
		yes      int // the question that is answered with yes, -1: none
		asked    int
		want     []int
	}{
		"spaces and dots": {
			mentions: []string{"王芳/" + mask, "王　芳/" + mask, "王 芳/" + mask, "王·芳/" + mask},
			yes:      -1,
			asked:    0,
			want:     []int{0, 0, 0, 0},
		},
		"brackets and width": {
			mentions: []string{"示例（云汀）公司/91990101MA0000000X", "示例(云汀)公司/91990101ma0000000x"},
			yes:      -1,
			asked:    0,
			want:     []int{0, 0},
		},
		"complete and masked": {
			mentions: []string{"王芳/" + mask, "王芳/" + x},
			yes:      -1,
			asked:    0,
			want:     []int{0, 0},
		},
		"old and new": {
			mentions: []string{"王芳/990101700101001", "王芳/" + x},
			yes:      -1,
			asked:    0,
			want:     []int{0, 0},
		},
		"one mask, two people": {
			mentions: []string{"王芳/" + x, "王芳/" + y},
			yes:      -1,
			asked:    0,
			want:     []int{0, 1},
		},
		"other number": {
			mentions: []string{"王芳/" + mask, "王芳/990101********0028"},
			yes:      -1,
			asked:    0,
			want:     []int{0, 1},
		},
		"other name": {
			mentions: []string{"王芳/" + mask, "李明/" + mask},
			yes:      -1,
			asked:    0,
			want:     []int{0, 1},
		},
		"two masks: no": {
			mentions: []string{"王芳/" + mask, "王芳/" + thin},
			yes:      -1,
			asked:    1,
			want:     []int{0, 1},
		},
		"two masks: yes": {
			mentions: []string{"王芳/" + mask, "王芳/" + thin},
			yes:      0,
			asked:    1,
			want:     []int{0, 0},
		},
		"two masks: asked once": {
			mentions: []string{"王芳/" + mask, "王芳/" + thin, "王芳/" + thin},
			yes:      -1,
			asked:    1,
			want:     []int{0, 1, 1},
		},
		"last places only": {mentions: []string{"王芳/" + x, "王芳/0015"}, yes: 0, asked: 1, want: []int{0, 0}},
		"a mask that fits two: first": {
			mentions: []string{"王芳/" + x, "王芳/" + y, "王芳/" + mask},
			yes:      0,
			asked:    1,
			want:     []int{0, 1, 0},
		},
		"a mask that fits two: second": {
			mentions: []string{"王芳/" + x, "王芳/" + y, "王芳/" + mask},
			yes:      1,
			asked:    2,
			want:     []int{0, 1, 1},
		},
		"a mask that fits two: none": {
			mentions: []string{"王芳/" + x, "王芳/" + y, "王芳/" + mask, "王芳/" + mask},
			yes:      -1,
			asked:    4,
			want:     []int{0, 1, 2, 2},
		},
		"one number, two names: yes": {mentions: []string{"刘洋/" + x, "刘阳/" + x}, yes: 0, asked: 1, want: []int{0, 0}},
		"one number, two names: no": {
			mentions: []string{"刘洋/" + x, "刘阳/" + x, "刘阳/" + x},
			yes:      -1,
			asked:    1,
			want:     []int{0, 1, 1},
		},
		"a remark, one mask: yes": {
			mentions: []string{"王芳/" + mask, "王芳（女）/" + mask, "王芳/" + mask},
			yes:      0,
			asked:    1,
			want:     []int{0, 0, 0},
		},
		"a remark, one mask: no": {
			mentions: []string{"王芳/" + mask, "王芳（女）/" + mask, "王芳（女）/" + mask},
			yes:      -1,
			asked:    1,
			want:     []int{0, 1, 1},
		},
		"a remark, complete: yes": {
			mentions: []string{"王芳（女）/" + x, "王芳/" + mask},
			yes:      0,
			asked:    1,
			want:     []int{0, 0},
		},
		"a remark, masked otherwise": {
			mentions: []string{"王芳/3301**********1234", "王芳女士/3301**********1234"},
			yes:      0,
			asked:    1,
			want:     []int{0, 0},
		},
		"a remark, another number": {
			mentions: []string{"王芳/" + mask, "王芳（女）/990101********0028"},
			yes:      -1,
			asked:    0,
			want:     []int{0, 1},
		},
		"a character, one mask": {
			mentions: []string{"欧阳芳/" + mask, "欧阳方/" + mask},
			yes:      0,
			asked:    1,
			want:     []int{0, 0},
		},
		"two women, one mask": {
			mentions: []string{"王芳芳/" + mask, "王芳华/" + y, "王芳/990102********0015"},
			yes:      0,
			asked:    1,
			want:     []int{0, 0, 2},
		},
		"no number": {
			mentions: []string{"王芳/", "王芳/", "王芳/" + x},
			yes:      -1,
			asked:    0,
			want:     []int{0, 1, 2},
		},
		"no number, one circle": {
			mentions: []string{"王芳//K1", "王　芳//K1", "王芳//K2"},
			yes:      -1,
			asked:    0,
			want:     []int{0, 0, 2},
		},
		"a number and a circle": {
			mentions: []string{"王芳/" + x + "/K1", "王芳//K1", "王芳/0015/K1", "王芳/" + y + "/K1"},
			yes:      -1,
			asked:    0,
			want:     []int{0, 1, 0, 3},
		},
	} {
		asked := 0
		got := Compare(mentioned(t, test.mentions...), func(d Doubt) bool {
			require.Less(t, d.First, d.Second)
			asked++
			return asked-1 == test.yes
		})
		assert.Equal(t, test.want, got, name)
		assert.Equal(t, test.asked, asked, name)
	}
}

// TestCompare_Known keeps two people apart whose complete numbers only an earlier list had.
func TestCompare_Known(t *testing.T) {
	t.Parallel()
	const mask = "王芳/990101********0015"
	mentions := mentioned(t, mask, mask, mask, "王芳/990101197001010015", mask)
	mentions[0].Known = "a"
	mentions[1].Known = "b"
	mentions[2].Known = "b"
	mentions[3].Known = "a"
	asked := 0
	first := Compare(mentions, func(Doubt) bool { asked++; return false })
	assert.Equal(t, []int{0, 1, 1, 0, 4}, first)
	assert.Equal(t, 2, asked, "the last may be either")
}

// TestCompare_LargeName is quick whatever number of people has one name.
func TestCompare_LargeName(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	var mentions []Mention
	for i := range 50_000 {
		// none that ends as if it were cut short
		full, why := ReadNumber(fmt.Sprintf("%06d19%02d0101%04d", 110000+i, random.IntN(90)+10, i%10_000|1))
		require.Empty(t, why)
		masked, why := ReadNumber(full.Shown())
		require.Empty(t, why)
		mentions = append(mentions, Mention{Name: "王芳", Number: full}, Mention{Name: "王芳", Number: masked})
	}

	began := time.Now()
	for i, first := range Compare(mentions, nil) {
		require.Equal(t, i/2*2, first)
	}
	assert.Less(t, time.Since(began), 20*time.Second, "not each with each: that takes minutes")
}

// TestReadNames parts couples as their numbers say, and asks where nothing says it.
func TestReadNames(t *testing.T) {
	t.Parallel()
	for cell, want := range map[string]struct {
		known       int
		names, more string
	}{
		"甲、乙":            {2, "甲|乙", ""},
		"张三；李四;":         {0, "张三|李四", ""},
		"张三 ， 李四":        {0, "张三|李四", ""},
		"张三/李四":          {0, "张三|李四", ""},
		"张三丶李四":          {0, "张三|李四", ""},
		"张三﹑李四":          {0, "张三|李四", ""},
		"张三｜李四":          {0, "张三|李四", ""},
		"张三\\李四":         {0, "张三|李四", ""},
		"张三\r\n李四":       {0, "张三|李四", ""},
		"张三，\n李四":        {2, "张三|李四", ""},
		"张三 李四":          {2, "张三|李四", ""},
		"张三　李四":          {0, "张三　李四", "张三|李四"},
		"张三和李四":          {0, "张三和李四", "张三|李四"},
		"张三 和 李四、王五":     {3, "张三|李四|王五", ""},
		"王　芳":            {0, "王　芳", ""},
		"王 芳 ":           {1, "王 芳", ""},
		"王 芳 李 明":        {2, "王 芳|李 明", ""},
		"张和平和李明":         {2, "张和平|李明", ""},
		"张和平":            {0, "张和平", ""},
		"李和平":            {2, "李和平", ""},
		"欧阳 芳 李 明":       {2, "欧阳 芳 李 明", ""},
		"John Smith":     {0, "John Smith", ""},
		"示例和润置业有限公司":     {0, "示例和润置业有限公司", ""},
		"张三 李四 王五 赵六 钱七": {5, "张三|李四|王五|赵六|钱七", ""},
		"张三；；李四":         {0, "张三||李四", ""},
		"":               {0, "", ""},
	} {
		names, more := ReadNames(cell, want.known)
		assert.Equal(t, want.names, strings.Join(names, "|"), cell)
		assert.Equal(t, want.more, strings.Join(more, "|"), cell)
	}
}

// FuzzReadNames gives as many names as there are numbers, or as there are marks between them.
func FuzzReadNames(f *testing.F) {
	f.Add("张三 李四和王五", 3)
	f.Add("王　芳；李 明", 0)
	f.Fuzz(func(t *testing.T, cell string, known int) {
		names, more := ReadNames(cell, known)
		require.True(t, more == nil || len(more) > len(names))
		require.True(t, known <= 0 || more == nil)
		require.NotContains(t, strings.Join(names, ""), "\n")
	})
}

func TestDigest(t *testing.T) {
	t.Parallel()
	a, b := Key{1}, Key{2}
	assert.Equal(t, a.Digest("1", "23"), a.Digest("1", "23"))
	assert.NotEqual(t, a.Digest("1", "23"), a.Digest("12", "3"))
	assert.NotEqual(t, a.Digest("1"), b.Digest("1"))
}
