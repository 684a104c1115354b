package lists

import (
	"context"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// This file reads a district's list of community work from an uploaded spreadsheet. The office's "own" items are
// those that it entered itself, as opposed to those that an approved case has added.

const (
	maxItems = 2000
	maxWords = 20
	// MaxBytes is the largest file that is read.
	MaxBytes = 5 << 20
)

// Report is the result of parsing a file. Parsing stores nothing. A list is imported completely or not at all.
type Report struct {
	spreadsheet.Summary
	Items    []procedure.ListItem // the items of the file
	Wordless []Wordless

	others []procedure.ListItem // the items of the list in force, which stay because the file has nothing of their kind
}

// OwnItems returns what the office's own items are after the import: those of the file, and those that it leaves alone.
func (r Report) OwnItems() []procedure.ListItem {
	items := slices.Concat(r.Items, r.others)
	if len(r.others) > 0 {
		slices.SortStableFunc(items, func(a, b procedure.ListItem) int {
			return slices.Index(kinds, a.Kind) - slices.Index(kinds, b.Kind)
		})
	}
	return items
}

// Wordless is an item for which neither the file nor the list in force has keywords. The import asks for them, and goes
// on without an answer.
type Wordless struct {
	ID       string   `json:"id" doc:"the key in answers under which to send the keywords, separated by 、"`
	Title    string   `json:"title"`
	Kind     string   `json:"kind" enum:"duty,assist,negative"`
	Keywords []string `json:"keywords" doc:"the keywords of the answer, or else those derived from the title"`
}

// spec describes the table. The kind may also be given by a row above the items, or by the name of their sheet.
var spec = func() spreadsheet.Spec {
	s := spreadsheet.Spec{
		Name:    "清单",
		Code:    "list",
		Subject: titleColumn,
		Limits:  spreadsheet.Limits{File: MaxBytes, Unpacked: 32 << 20, Rows: 2 * maxItems, Columns: 64},
	}

	for _, c := range columns {
		s.Columns = append(s.Columns, spreadsheet.Column{
			Head:     c.head,
			Also:     c.otherHeads,
			Kind:     spreadsheet.Prose,
			Required: c.required,
			Max:      c.limit,
			Words:    c.choices,
		})
	}

	kind := &s.Columns[kindColumn]
	kind.Kind = spreadsheet.Word
	kind.Means = kindWords
	kind.PerSheet = true
	kind.Sparse = true

	kind.Labels = map[string]string{
		"职责": "职责：社区依法履行的事项",
		"协助": "协助：社区协助政府办理的事项",
		"负面": "负面：不得要求社区承担的事项",
	}

	kind.Guess = guessKind
	kind.Titled = kindOfTitle
	s.Columns[titleColumn].Like = regexp.MustCompile(
		`^(社区|主要|具体|依法|证明|工作|任务|职责|履职|服务|协助|负面)*(事项)?(名称|事项|事项内容)$|^工作内容$`,
	)
	s.Columns[untilColumn].Kind = spreadsheet.Day
	return s
}()

// The places of columns that are asked for by name.
const (
	titleColumn = 1
	kindColumn  = 2
	wordsColumn = 7
	untilColumn = 8
)

// Read parses a task list from the file called name, and stores nothing. The file has one table with a column for the
// kind, or one table for each kind. current are the items in force; an item without a number keeps the one that it has
// there. answers are the user's replies to the questions in an earlier Report.
func Read(
	ctx context.Context, name string, content []byte, current []procedure.ListItem, answers map[string]string,
) (Report, error) {
	t, err := spreadsheet.Read(ctx, name, content, spec, answers)
	if err != nil {
		return Report{}, err
	}

	r := reader{
		table:   t,
		seen:    map[string]string{},
		current: current,
		answers: answers,
		report:  Report{Items: []procedure.ListItem{}, Wordless: []Wordless{}},
	}

	for _, row := range t.Rows {
		r.readRow(row)
	}
	if len(r.report.Items) > maxItems {
		return r.report, procedure.Errorf(procedure.Invalid, "list.too_large", "清单最多 %d 项，表中有 %d 项。",
			maxItems, len(r.report.Items))
	}

	r.askAboutOtherKinds()
	r.numberItems()
	r.report.Summary = t.Summary()
	r.warnOfRemovals()
	return r.report, nil
}

// warnOfRemovals adds a warning for each of the three lists of which the import would remove most items.
func (r *reader) warnOfRemovals() {
	if len(r.report.Items) == 0 {
		return
	}

	current := WithoutAdmitted(r.current)
	removed := map[string]int{}
	for _, change := range Diff(current, r.report.OwnItems()) {
		if change.Old != nil && (change.New == nil || change.New.Kind != change.Old.Kind) {
			removed[change.Old.Kind]++
		}
	}

	for _, kind := range kinds {
		stored := slicex.Count(current, func(item procedure.ListItem) bool { return item.Kind == kind })
		r.report.WarnOfRemoval(kindTitles[kind]+"清单", "项", removed[kind], stored)
	}
}

type reader struct {
	table   *spreadsheet.Table
	report  Report
	seen    map[string]string // where a title of a kind stands
	current []procedure.ListItem
	answers map[string]string
}

// readRow adds a row to the report as a list item, or rejects it if it is invalid or a duplicate.
func (r *reader) readRow(row *spreadsheet.Row) {
	var item procedure.ListItem
	for i, c := range columns {
		text := row.Text(i)
		if c.required {
			row.Require(i)
		}
		if i <= titleColumn {
			text = strings.Join(strings.Fields(text), " ")
		}
		if i == 0 {
			text = spreadsheet.Cell{Text: norm.NFKC.String(text)}.Whole()
		}
		if text == "" {
			continue
		}
		if why := c.set(&item, text); why != "" {
			row.Reject(i, "%s", why)
		}
	}

	if len(item.Keywords) > maxWords {
		row.Reject(wordsColumn, "最多 %d 个", maxWords)
	}
	if row.Rejected() {
		return
	}

	at := slices.IndexFunc(r.current, func(c procedure.ListItem) bool { return c.No == item.No && isRowOf(c, row) })
	if at >= 0 {
		item = r.current[at]
	}
	key := item.Kind + "\n" + item.Title
	if first, twice := r.seen[key]; twice {
		row.Reject(titleColumn, "与%s相同", first)
		return
	}

	r.seen[key] = row.At()
	if len(item.Keywords) == 0 {
		var why string
		if item.Keywords, why = r.findKeywords(item); why != "" {
			row.Reject(wordsColumn, "%s", why)
			return
		}
	}

	if item.Kind == "negative" && len(item.Keywords) == 0 {
		r.table.Note(row.Sheet, row.Number, "「%s」名称过于笼统，请填写检索词，否则系统仅能拦截表述基本相同的申请",
			item.Title)
	}
	r.report.Items = append(r.report.Items, item)
}

// findKeywords returns keywords for an item that has none in the file; fault is "" unless they are invalid. It prefers
// the current list's keywords. Otherwise it takes the user's answer or the words of the title, and adds the item to the
// report's Wordless.
func (r *reader) findKeywords(item procedure.ListItem) (words []string, fault string) {
	at := slices.IndexFunc(r.current, func(c procedure.ListItem) bool { return sameKindAndTitle(c, item) })
	if at >= 0 && len(r.current[at].Keywords) > 0 {
		return r.current[at].Keywords, ""
	}

	id := fmt.Sprintf("words:%x", sha256.Sum256([]byte(item.Kind+"\n"+item.Title)))[:24]
	setKeywords(&item, r.answers[id])
	if len(item.Keywords) == 0 {
		item.Keywords = keywordsFromTitle(item.Title)
	}

	r.report.Wordless = append(r.report.Wordless, Wordless{
		ID:       id,
		Title:    item.Title,
		Kind:     item.Kind,
		Keywords: append([]string{}, item.Keywords...),
	})
	return item.Keywords, checkKeywords(item.Keywords)
}

func keywordsFromTitle(title string) []string {
	words := rules.Keywords(title)
	return words[:min(len(words), maxWords)]
}

// checkKeywords returns why typed keywords cannot be used, or "". A single character would match nearly every matter.
func checkKeywords(words []string) string {
	if len(words) > maxWords {
		return fmt.Sprintf("最多 %d 个", maxWords)
	}
	for _, w := range words {
		if utf8.RuneCountInString(w) < 2 {
			return "「" + w + "」过短，每个词至少两个字"
		}
	}
	return spreadsheet.Cell{Text: strings.Join(words, "、")}.WhyUnusable(columns[wordsColumn].limit)
}

func sameKindAndTitle(a, b procedure.ListItem) bool { return a.Kind == b.Kind && a.Title == b.Title }

// byKindAnswer is the key in the answers with which a client, such as the console, says yes to importing the three
// lists one by one.
const byKindAnswer = "by_kind"

// askAboutOtherKinds decides what becomes of the kinds that the list in force has and the file lacks. Unless the user
// says otherwise, a file is the whole list, except one that comes with byKindAnswer. If a sheet was not understood,
// these kinds stay, and so do the items that it names.
func (r *reader) askAboutOtherKinds() {
	const keep, remove = "keep", "remove"
	var brought, lacking []string
	for _, item := range r.report.Items {
		brought = record.AppendOnce(brought, item.Kind)
	}

	unread := r.table.UnreadText
	others := slices.DeleteFunc(WithoutAdmitted(r.current), func(i procedure.ListItem) bool {
		isUnread := r.seen[i.Kind+"\n"+i.Title] == "" &&
			strings.Contains(unread, strings.Join(strings.Fields(i.Title), ""))
		return slices.Contains(brought, i.Kind) && !isUnread
	})
	if len(brought) == 0 || len(others) == 0 {
		return
	}

	for _, item := range others {
		lacking = record.AppendOnce(lacking, kindTitles[item.Kind])
	}

	q := spreadsheet.Question{
		Column:  columns[kindColumn].head,
		About:   "other kinds",
		Default: remove,
		Text:    fmt.Sprintf("表中无%s事项。请选择现行清单中相应 %d 项的处理方式。", strings.Join(lacking, "、"), len(others)),
		Choices: []spreadsheet.Choice{{Value: keep, Label: "全部保留"}, {Value: remove, Label: "全部移出"}},
	}

	if r.answers[byKindAnswer] == "yes" {
		q.Default = keep
	}
	if unread != "" {
		q.Default = keep
		q.Text = fmt.Sprintf("部分工作表未读取。现行清单中有 %d 项%s事项不在已读取的工作表中，请选择处理方式。",
			len(others), strings.Join(lacking, "、"))
	}
	if answer, _ := r.table.Ask(q); answer == keep {
		r.report.others = others
	}
}

// whyNumbersUnusable says why the file's numbers cannot be those of the list, or returns "". They cannot if one is
// repeated (three lists often each begin with 1), or if they only count the file's rows: then they name other items
// than the list in force does.
func (r *reader) whyNumbersUnusable() string {
	used := map[string]bool{}
	same := 0
	different := 0
	for _, item := range r.report.Items {
		hasNumber := func(c procedure.ListItem) bool { return c.No == item.No }
		switch at := slices.IndexFunc(r.current, hasNumber); {
		case item.No == "":
		case used[item.No]:
			return "序号有重复，已重新编号"
		case at < 0:
		case r.current[at].Title == item.Title:
			same++
		default:
			different++
		}
		used[item.No] = true
	}

	if different > max(same, 1) ||
		slices.ContainsFunc(r.report.others, func(c procedure.ListItem) bool { return used[c.No] }) {
		return "表中序号与现行清单不一致，已按事项名称匹配"
	}
	return ""
}

// numberItems gives each unnumbered item its number in the current list, or else a free one. It first discards the
// file's numbers, with a note, if they are unusable.
func (r *reader) numberItems() {
	items := r.report.Items
	if why := r.whyNumbersUnusable(); why != "" {
		r.table.Note("", 0, "%s", why)
		for i := range items {
			items[i].No = ""
		}
	}

	used := map[string]bool{}
	for _, i := range items {
		used[i.No] = true
	}

	for _, c := range r.current { // numbers that admitted matters have, and that others had, are not given anew
		at := slices.IndexFunc(items, func(i procedure.ListItem) bool { return i.No == "" && sameKindAndTitle(i, c) })
		if at >= 0 && !used[c.No] {
			items[at].No = c.No
		}
		used[c.No] = true
	}

	n := 1
	for i := range items {
		for ; items[i].No == ""; n++ {
			if no := strconv.Itoa(n); !used[no] {
				items[i].No, used[no] = no, true
			}
		}
	}
}
