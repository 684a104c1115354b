//go:build drill

package papers

import (
	"flag"
	"io/fs"
	"os"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	admissionpapers "gongzhi/internal/admissions/papers"
	"gongzhi/internal/cases/caseforms"
	"gongzhi/internal/document"
	"gongzhi/internal/document/docx"
	"gongzhi/internal/document/noticedoc"
	"gongzhi/internal/elections/complaints"
	electionpapers "gongzhi/internal/elections/papers"
	purchasepapers "gongzhi/internal/purchases/papers"
	"gongzhi/internal/purchases/smallpapers"
	"gongzhi/server/polls"
	"gongzhi/server/reporting"
)

var chosen = flag.String("papers", "", "print only the papers whose names match this expression")

// paper is a built-in template with the values that fill it.
type paper struct {
	name    string
	kind    document.Kind
	redHead bool
	data    any
}

func builtinKinds() []document.Kind {
	return slices.Concat(
		[]document.Kind{
			caseforms.Approval(nil),
			caseforms.Receipt(nil),
			caseforms.Letters(nil),
			noticedoc.Kind(nil),
			noticedoc.ListKind(),
			complaints.Answers(),
			reporting.BriefingKind(),
		},
		admissionpapers.Source{}.Kinds(),
		electionpapers.Kinds(electionpapers.Source{}),
		purchasepapers.Source{}.Kinds(),
		smallpapers.Kinds(nil),
		polls.New(polls.Deps{}).Module().Documents,
	)
}

// A built-in template is a text file with placeholders. Some kinds join several files.
func TestDrillPapersIncludeEveryTemplate(t *testing.T) {
	kinds := builtinKinds()
	source := os.DirFS("../..")
	var missing []string

	check := func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".txt" || strings.Contains(name, "/testdata/") {
			return err
		}
		content, err := fs.ReadFile(source, name)
		text := string(content)
		isPrinted := slices.ContainsFunc(kinds, func(k document.Kind) bool {
			return strings.Contains(k.Template, text)
		})
		if strings.Contains(text, "{{") && !isPrinted {
			missing = append(missing, name)
		}
		return err
	}

	for _, folder := range []string{"internal", "server"} {
		require.NoError(t, fs.WalkDir(source, folder, check))
	}
	const frame = "internal/document/redhead.txt" // printed around each RedHeadText
	require.Equal(t, []string{frame}, missing, "add the kinds of the other templates to builtinKinds")
}

// listPapers returns every built-in template with its sample, and some with longer values too.
func listPapers(t *testing.T) (all []paper) {
	for _, k := range builtinKinds() {
		if slices.ContainsFunc(all, func(p paper) bool { return p.kind.Template == k.Template }) {
			continue
		}
		all = append(all, paper{name: k.Key, kind: k, data: k.Sample})
		if k.RedHeadText != "" {
			all = append(all, paper{name: k.Key + "-red", kind: k, redHead: true, data: k.Sample})
		}
		for i, data := range longSamples(k) {
			all = append(all, paper{name: k.Key + "-long" + strconv.Itoa(i+1), kind: k, data: data})
		}
	}

	for _, p := range all {
		if p.isShrunk(t) { // the room below its signature says nothing about the lengthened copies
			p.name += "-full-size"
			p.kind.OnePage = false
			all = append(all, p)
		}
	}

	wanted := regexp.MustCompile(*chosen)
	return slices.DeleteFunc(all, func(p paper) bool { return !wanted.MatchString(p.name) })
}

// lastLists names, by kind, a list whose table stands directly above the signature.
var lastLists = map[string]string{"approval": "Opinions", "election.filing": "Members", "notice_list": "Rows"}

// longSamples returns values with which a paper has long tally grids, or ends in a long paragraph, row or table.
func longSamples(k document.Kind) (all []any) {
	switch sample := k.Sample.(type) {
	case noticedoc.Placeholders:
		text := strings.Repeat("表决结果在小区内公布。", 15)
		for _, ending := range []noticedoc.Part{
			{Text: text},
			{Text: strings.Repeat(text, 5)},
			{Names: slices.Repeat([]string{"丁一"}, 120)},
			{Rows: []noticedoc.Line{{Head: "地点", Text: "广场"}, {Head: "说明", Text: text}}},
		} {
			sample.Body = []noticedoc.Part{{Heading: "一、怎样公布"}, ending}
			all = append(all, sample)
		}
	case electionpapers.CountSheets:
		for _, voters := range []int{1300, 3000} {
			station := electionpapers.SheetHead{Name: "第一投票站"}
			for total := 100; total <= voters; total += 100 {
				station.Rows = append(station.Rows, strconv.Itoa(total))
			}
			sample.Stations = []electionpapers.SheetHead{station}
			sample.Offices = []electionpapers.SheetOffice{
				{Label: "委员（应选 2 人）", Candidates: []string{"丁一", "于二", "王三"}, WriteIns: []string{"", ""}},
			}
			all = append(all, sample)
		}
	}
	if list, ok := lastLists[k.Key]; ok {
		all = append(all, withRepeatedItems(k.Sample, list, 30))
	}
	return all
}

// withRepeatedItems returns a copy of the struct sample in which a list has its first item n more times.
func withRepeatedItems(sample any, field string, n int) any {
	longer := reflect.New(reflect.TypeOf(sample)).Elem()
	longer.Set(reflect.ValueOf(sample))
	list := longer.FieldByName(field)
	for range n {
		list.Set(reflect.Append(list, list.Index(0)))
	}
	return longer.Interface()
}

// template returns the paper's Word template, with lines of so many points added at its start and
// after each page break.
func (p paper) template(t *testing.T, points int) []byte {
	added := strings.Repeat("[size=6 line=8] 加长\n", max(0, points)/8)
	k := p.kind
	k.Template = added + strings.ReplaceAll(k.Template, "@pagebreak\n", "@pagebreak\n"+added)
	k.RedHeadText = added + k.RedHeadText
	compile := k.Builtin
	if p.redHead {
		compile = k.RedHead
	}
	content, err := compile()
	require.NoError(t, err, p.name)
	return content
}

// addTo appends the paper to a file, made longer by so many points.
func (p paper) addTo(t *testing.T, file *document.File, points int) {
	if points > 0 {
		p.kind.OnePage = false // smaller type would undo the added length
	}
	template, err := p.kind.Open(p.template(t, points))
	require.NoError(t, err, p.name)
	day := time.Date(2026, 11, 22, 12, 0, 0, 0, calendar.Zone)
	file.Add(template, document.Head{Number: "XW-0001", Day: day, Issuer: "示例街道办事处", Serial: "示例〔2026〕1号"}, p.data)
}

// isShrunk reports whether the paper is set in smaller type to fit on one page.
func (p paper) isShrunk(t *testing.T) bool {
	var shipped, full document.File
	p.addTo(t, &shipped, 0)
	p.kind.OnePage = false
	p.addTo(t, &full, 0)
	return shipped.HTML() != full.HTML()
}

// textArea returns where the text of a page begins and ends, in points from its top.
func (p paper) textArea(t *testing.T) (top, bottom float64) {
	const twipsPerPoint = 20
	file, err := docx.Open(p.template(t, 0))
	require.NoError(t, err, p.name)
	layout := file.Sections[0].Page()
	return float64(layout.Top) / twipsPerPoint, float64(layout.Height-layout.Bottom) / twipsPerPoint
}
