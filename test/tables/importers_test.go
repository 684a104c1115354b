package tables

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/lists"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/reports/registers"
	"gongzhi/internal/spreadsheet"
	"gongzhi/internal/staff"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// result is what an importer has read.
type result struct {
	spreadsheet.Summary
	subjects []string // the person or item of each entry that would be stored
	entries  []string // all that would be stored of each
	total    string
}

// importer is one import, with a clean table for it. A new import needs a line in importers.
type importer struct {
	heads   []string
	row     func(n int, subject string) []string
	subject int  // the column that names a row
	people  bool // the subject is a person
	joint   bool // the subject may also be several people, such as a couple
	// The columns of an identity number, of a word from a list, and of a line of text; 0: there is none.
	document, word, text int
	partial              bool // the file of corrections has only the rejected rows
	read                 func(name string, content []byte, answers map[string]string) (result, error)
}

var (
	today    = calendar.Date{Year: 2026, Month: 9, Day: 7}
	subjects = []string{"陈一", "林二", "周三", "吴四"}
)

// community is the unit for which the rolls are read.
const community = "槐荫社区"

func card(n int) string {
	return identity.NewCard("990101", calendar.Date{Year: 1950 + n, Month: 3, Day: 2}, 10+n)
}

func room(n int) string { return fmt.Sprint(101 + 100*n) }

func voter(n int, name string) []string {
	return []string{"1组", name, card(n), "本地户籍", "1", room(n)}
}

var voterHeads = []string{"居民小组", "姓名", "证件号码", "类别", "楼栋", "房号"}

var importers = map[string]importer{
	"owners": {
		heads:    []string{"楼栋", "房号", "用途", "建筑面积", "面积来源", "业主姓名", "证件号码"},
		subject:  5,
		people:   true,
		document: 6,
		word:     2,
		text:     1,
		partial:  true,
		row: func(n int, name string) []string {
			return []string{"1", room(n), "住宅", "80", "登记簿", name, card(n)}
		},
		read: readRoll(rules.ByOwner),
	},
	"households": {
		heads:    []string{"楼栋", "房号", "户代表", "证件号码"},
		subject:  2,
		people:   true,
		joint:    true,
		document: 3,
		text:     1,
		partial:  true,
		row:      func(n int, name string) []string { return []string{"1", room(n), name, card(n)} },
		read:     readRoll(rules.ByHousehold),
	},
	"residents": {
		heads:    []string{"楼栋", "房号", "姓名", "证件号码"},
		subject:  2,
		people:   true,
		document: 3,
		text:     1,
		partial:  true,
		row:      func(n int, name string) []string { return []string{"1", room(n), name, card(n)} },
		read:     readRoll(rules.ByResident),
	},
	"voters": {
		heads:    voterHeads,
		subject:  1,
		people:   true,
		document: 2,
		word:     3,
		text:     5,
		partial:  true,
		row:      voter,
		read:     readVoters(rules.AllVoters),
	},
	"delegates": {
		heads:    voterHeads,
		subject:  1,
		people:   true,
		document: 2,
		word:     3,
		text:     5,
		partial:  true,
		row:      voter,
		read:     readVoters(rules.HouseholdReps),
	},
	"list": {
		heads:   []string{"序号", "事项", "类别", "依据"},
		subject: 1,
		word:    2,
		text:    3,
		row:     func(n int, title string) []string { return []string{fmt.Sprint(n + 1), title, "协助", "示例法"} },
		read:    readList,
	},
	"staff": {
		heads:   []string{"单位", "姓名", "账号", "岗位", "单位层级"},
		subject: 1,
		people:  true,
		word:    4,
		text:    2,
		row: func(n int, name string) []string {
			return []string{"槐荫社区", name, fmt.Sprint("user", n), "网格员", "社区"}
		},
		read: readStaff,
	},
	"contract": {
		heads:   []string{"节点", "完成日期", "服务内容", "验收标准", "金额", "预付"},
		subject: 2,
		word:    5,
		text:    3,
		row: func(n int, item string) []string {
			return []string{fmt.Sprintf("第%d期", n+1), "2027-05-31", item, "每月一次", "1000", "否"}
		},
		read: readSchedule,
	},
	"register": {
		heads:    []string{"金额", "申请人", "身份证号码", "类别", "住址"},
		subject:  1,
		people:   true,
		document: 2,
		word:     3,
		text:     4,
		partial:  true,
		row:      func(n int, name string) []string { return []string{"500", name, card(n), "急难型", room(n)} },
		read:     readRegister,
	},
}

func readRoll(c rules.Counting) func(string, []byte, map[string]string) (result, error) {
	return func(name string, content []byte, answers map[string]string) (result, error) {
		r, err := ballot.ReadRoll(context.Background(), name, content, ballot.Occasion{
			Counting:  c,
			Answers:   answers,
			Day:       today,
			Community: community,
		}, ballot.DefaultLimits())

		got := result{Summary: r.Summary}
		for _, l := range r.Lines {
			var names []string
			for _, o := range l.Owners {
				names = append(names, o.Name)
			}
			got.subjects, got.entries = append(got.subjects, strings.Join(names, "+")),
				append(got.entries, fmt.Sprintf("%+v", l))
		}

		if err == nil && len(r.Lines) > 0 {
			var count ballot.RollCount
			count, err = ballot.CountVoters(r.Lines, rules.RollOptions{
				Counting:       c,
				BuyerKey:       rules.ExactSet,
				ExcludeParking: true,
			})
			got.total = fmt.Sprintf("%d heads, %d of %d m²", count.Total.Heads, count.Total.Area/100, r.Area/100)
		}

		return got, err
	}
}

func readVoters(mode rules.ElectionMode) func(string, []byte, map[string]string) (result, error) {
	return func(name string, content []byte, answers map[string]string) (result, error) {
		r, err := electorate.Read(context.Background(), name, content, electorate.Occasion{
			Day:       calendar.Date{Year: 2026, Month: 11, Day: 22},
			Mode:      mode,
			Months:    6,
			Answers:   answers,
			Community: community,
		})
		got, groups := result{Summary: r.Summary}, map[string]bool{}
		for _, v := range r.Voters {
			v.No, groups[v.Group] = "", true
			// The pinned digests leave out two fields: the wording of the Party membership, and one that no voter has.
			entry := strings.NewReplacer(" Affiliation:"+v.Affiliation, "", " EligibleOn:", "").
				Replace(fmt.Sprintf("%+v", v))
			got.subjects, got.entries = append(got.subjects, v.Name), append(got.entries, entry)
		}
		got.total = fmt.Sprintf("%d voters in %d groups", len(r.Voters), len(groups))
		return got, err
	}
}

func readList(name string, content []byte, answers map[string]string) (result, error) {
	r, err := lists.Read(context.Background(), name, content, nil, answers)
	got := result{Summary: r.Summary}
	for _, i := range r.Items {
		got.subjects, got.entries = append(got.subjects, i.Title), append(got.entries, fmt.Sprintf("%+v", i))
		got.total = strings.TrimSpace(got.total + " " + i.Kind)
	}
	return got, err
}

func readStaff(name string, content []byte, answers map[string]string) (result, error) {
	r, err := staff.Read(context.Background(), name, content, answers, staff.Known{
		Area:  "/XW/",
		Today: today.String(),
		Users: map[string]record.User{},
		Own:   map[string]bool{},
		Units: units(),
	})
	got := result{Summary: r.Summary}
	for _, p := range r.Posts {
		i := slices.IndexFunc(r.Users, func(u record.User) bool { return u.ID == p.User })
		got.subjects, got.entries = append(got.subjects, r.Users[i].Name), append(got.entries, fmt.Sprintf("%+v", p))
		got.total = p.From + " to " + p.To
	}
	return got, err
}

func readSchedule(name string, content []byte, answers map[string]string) (result, error) {
	s, err := contracts.ReadSchedule(context.Background(), name, content, answers)
	got, advance := result{Summary: s.Summary}, int64(0)
	for _, m := range s.Milestones {
		if m.Advance {
			advance += m.Sum()
		}
		for _, i := range m.Items {
			got.subjects, got.entries = append(got.subjects, i.Name),
				append(got.entries, fmt.Sprint(m.Name, m.Due, m.Advance, i))
		}
	}
	got.total = rules.Yuan(s.Sum) + ", in advance " + rules.Yuan(advance)
	return got, err
}

func readRegister(name string, content []byte, answers map[string]string) (result, error) {
	d := &flow.Definition{
		Form: []flow.Field{
			{Name: "name", Title: "申请人", Type: procedure.FieldText},
			{Name: "card", Title: "身份证号码", Type: procedure.FieldID},
			{Name: "sum", Title: "金额", Type: procedure.FieldMoney},
			{Name: "home", Title: "住址", Type: procedure.FieldText},
			{
				Name:    "kind",
				Title:   "类别",
				Type:    procedure.FieldChoice,
				Choices: []flow.Choice{{Title: "急难型"}, {Title: "支出型"}},
			},
		},
		Order: []flow.Line{{
			Name: "row",
			Enter: &flow.Entry{
				Register: "临时救助",
				Fields:   []string{"name", "sum", "home", "kind"},
				Key:      procedure.KeyField,
				KeyField: "card",
			},
		}},
	}

	r, err := registers.Read(context.Background(), name, content, answers, registers.Register{
		Written:    d.Registers()[0],
		Definition: d,
		Unit:       "0101",
		Units:      units(),
		Today:      today,
	})

	got := result{Summary: r.Summary}
	for _, row := range r.Rows {
		got.subjects, got.entries = append(got.subjects, strings.Trim(string(row.Values["name"]), `"`)),
			append(got.entries, fmt.Sprintf("%s", row.Values))
	}

	return got, err
}

func units() map[string]record.Unit {
	return map[string]record.Unit{
		"0101": {Code: "0101", Name: "槐荫社区", Level: procedure.Community, Path: "/XW/0101/", District: "XW"},
	}
}

// file is an upload.
type file struct {
	name    string
	content []byte
}

// What precedes an answer that is none to an open question.
const (
	assumed = "~" // it changes the first assumption that offers it, which must have marked a row unless it is a summary
	meaning = "=" // it gives a column its meaning: =出处:依据
)

// answered reads a file, and gives the answers in the order in which the questions come. It fails unless there
// are exactly as many.
func (i importer) answered(t *testing.T, f file, answers ...string) result {
	t.Helper()
	given := map[string]string{}
	for {
		got, err := i.read(f.name, f.content, given)
		require.NoError(t, err)
		for _, q := range got.Questions {
			require.Greater(t, len(q.Choices), 1, q.Text)
		}

		questions, answer := got.Questions, ""
		if len(given) < len(answers) {
			answer = answers[len(given)]
		}

		if chosen, ok := strings.CutPrefix(answer, meaning); ok {
			head, means, _ := strings.Cut(chosen, ":")
			columns := got.Grid.Sheets[0].Columns
			given[columns[slices.IndexFunc(columns, func(c spreadsheet.GridColumn) bool {
				return c.Head == head
			})].ID] = means
			continue
		}

		fits := func(q spreadsheet.Question) bool { return q.Answer == "" }
		if value, ok := strings.CutPrefix(answer, assumed); ok {
			questions, answer = got.Assumed, value
			fits = func(q spreadsheet.Question) bool { return given[q.ID] == "" && offers(q, value) }
			require.True(t, got.DoubtRows > 0 || len(got.Bad) > 0 || value == "mark", "no row is marked")
		}

		at := slices.IndexFunc(questions, fits)
		if at < 0 {
			require.Len(t, given, len(answers), "%+v %+v", got.Questions, got.Assumed)
			return got
		}

		require.True(t, offers(questions[at], answer), "%q does not answer %+v", answer, questions[at])
		given[questions[at].ID] = answer
	}
}

func offers(q spreadsheet.Question, answer string) bool {
	return slices.ContainsFunc(q.Choices, func(c spreadsheet.Choice) bool { return c.Value == answer })
}

func (r result) badRows() (rows []int) {
	for _, b := range r.Bad {
		rows = append(rows, b.Row)
	}
	return slices.Compact(rows)
}
