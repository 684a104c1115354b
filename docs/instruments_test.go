package docs_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// citation captures an instrument's name or number, in one group for each way in which the product cites it.
var citation = regexp.MustCompile(strings.Join([]string{
	`(\p{Han}{2,}(?:法|规则|规定|规范|通知|意见|解释))(?:》|（\d{4}|（\p{Han}+〔|第[一二三四五六七八九十百]+条)`,
	`(\p{Han}{2,}(?:条例|细则|法典))`,
	`(\p{Han}+〔\d+〕\d+号)`,
	`(\p{Han}+令第\d+号)`,
	`(\p{Han}+的做法)[：（]`,
}, "|"))

// declaring matches the files of the rules and the procedures.
var declaring = regexp.MustCompile(`^(rules|internal/(procedure|admissions|elections|polls|purchases))/`)

// leadIn matches the words of a sentence that come before an instrument's name.
var leadIn = regexp.MustCompile(`^(.*(见|按|依照|达到|核对))?(中华人民共和国)?`)

// findUnlisted returns the instruments that text cites and table lacks.
func findUnlisted(text, table string) (unlisted []string) {
	examples := []string{"财采〔2026〕3号", "某政办〔2026〕3号", "望办发〔2026〕1号", "财预〔2027〕12号"}
	for _, groups := range citation.FindAllStringSubmatch(text, -1) {
		name := leadIn.ReplaceAllString(strings.Join(groups[1:], ""), "")
		if !strings.Contains(table, name) && !slices.Contains(examples, name) {
			unlisted = append(unlisted, name)
		}
	}
	return unlisted
}

func readInstruments(t *testing.T) string {
	t.Helper()
	page, err := os.ReadFile("handbook/setup.md")
	require.NoError(t, err)
	_, section, found := strings.Cut(string(page), "### 引用的法规和文件\n")
	require.True(t, found)
	section, _, _ = strings.Cut(section, "\n#")
	return section
}

func TestEveryCitedInstrumentIsInTheHandbooksTable(t *testing.T) {
	t.Parallel()
	table := readInstruments(t)
	files := read(t).files
	require.Contains(t, files, "internal/procedure/flow/library/relief.yaml")
	require.Contains(t, files, "rules/data/purchase.json")

	for file, text := range files {
		if declaring.MatchString(file) && !strings.Contains(file, "test") && !strings.Contains(file, "/released/") {
			assert.Empty(t, findUnlisted(text, table), file)
		}
	}
}

func TestAnUnlistedInstrumentIsFound(t *testing.T) {
	t.Parallel()
	text := "见社会救助法第四十条、慈善法第三条、某省物业管理条例、《殡葬管理办法》（民发〔2021〕57号）。某县的做法：7 日"
	require.Equal(t,
		[]string{"慈善法", "某省物业管理条例", "殡葬管理办法", "民发〔2021〕57号", "某县的做法"},
		findUnlisted(text, readInstruments(t)))
}
