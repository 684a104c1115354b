package released

import (
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/system/systemtest"
)

// fields is JSON as a client of a release sends it. It uses none of today's form types, so it does not
// change with them.
type fields = map[string]any

type request = apiclient.Request

// Script is a list of dated requests for several cases. A release plays those up to the moment at which its data is
// kept, and today's programs play the rest on that data.
type Script struct {
	Numbers map[string]string // of the cases, by the name of their story
	steps   []scriptStep
	failed  map[string]bool // stories that are not continued
}

type scriptStep struct {
	at    time.Time
	story string
	acts  []ScriptAct
}

// ScriptAct is one thing that somebody does in a case.
type ScriptAct func(t *testing.T, c ScriptCase)

// ScriptCase is the case of a story in a running program.
type ScriptCase struct {
	*systemtest.Town
	Numbers map[string]string
	Story   string
}

func (c ScriptCase) Number() string { return c.Numbers[c.Story] }

func NewScript() *Script { return &Script{Numbers: map[string]string{}, failed: map[string]bool{}} }

// on adds acts at 10:00 of a day.
func (s *Script) on(story string, day calendar.Date, acts ...ScriptAct) {
	s.at(story, day.Start().Add(10*time.Hour), acts...)
}

func (s *Script) at(story string, at time.Time, acts ...ScriptAct) {
	s.steps = append(s.steps, scriptStep{at, story, acts})
	slices.SortStableFunc(s.steps, func(a, b scriptStep) int { return a.at.Compare(b.at) })
}

// resume drops the steps that a release has played, and the stories that it does not have.
func (s *Script) resume(numbers map[string]string, at time.Time) {
	s.Numbers = numbers
	s.steps = slices.DeleteFunc(s.steps, func(x scriptStep) bool { return x.at.Before(at) || numbers[x.story] == "" })
}

// Play plays the steps before a moment, each as a subtest.
func (s *Script) Play(t *testing.T, w *systemtest.Town, before time.Time) {
	t.Helper()
	for ; len(s.steps) > 0 && s.steps[0].at.Before(before); s.steps = s.steps[1:] {
		step := s.steps[0]
		if s.failed[step.story] {
			continue
		}
		if w.Now(t).Before(step.at) {
			w.Jump(t, step.at)
		}
		s.failed[step.story] = !t.Run(step.story+" "+calendar.DateOf(step.at).String(), func(t *testing.T) {
			for _, act := range step.acts {
				act(t, ScriptCase{w, s.Numbers, step.story})
			}
		})
	}
}

// playDuringPeriods has the steps that fall into a period played whenever a test lets one pass in the town.
func (s *Script) playDuringPeriods(w *systemtest.Town) {
	w.Meanwhile = func(t *testing.T, before time.Time) { s.Play(t, w, before) }
}

// Files is the act that files the case of a story.
func Files(login string, kind procedure.Kind, form fields) ScriptAct {
	return func(t *testing.T, c ScriptCase) { c.Numbers[c.Story] = c.File(t, login, kind, form) }
}

// filesTemplate has the district publish a template, and files a case of it. papers are the form's file fields.
func filesTemplate(login, template string, form fields, papers ...string) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		kind := c.publishDefinition(t, fields{"template": template})
		for _, field := range papers {
			form[field] = []string{c.Attach(t, login)}
		}
		Files(login, kind, form)(t, c)
	}
}

// publishDefinition has the district create a definition from a template or a file, and publish it.
func (c ScriptCase) publishDefinition(t *testing.T, source fields) procedure.Kind {
	t.Helper()
	var draft struct {
		Kind     procedure.Kind
		Revision any
	}
	c.As(t, "admin.shui").Post(t, "/definitions", source, &draft)
	path := "/definitions/" + string(draft.Kind)
	c.As(t, "admin.shui").Post(t, path+"/versions", fields{"revision": draft.Revision}, &draft)
	c.As(t, "ops.bai").Post(t, path+"/review", fields{"revision": draft.Revision, "agree": true}, nil)
	return draft.Kind
}

// imports publishes the file of a definition. Its story has the definition's kind in the place of a case number.
func imports(file string) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		c.Numbers[c.Story] = string(c.publishDefinition(t, fields{"file": file}))
	}
}

// filesImported files a case of the definition that another story has imported.
func filesImported(login, story string, form fields) ScriptAct {
	return func(t *testing.T, c ScriptCase) { Files(login, procedure.Kind(c.Numbers[story]), form)(t, c) }
}

// filesAbout files a case whose form names other cases: refs maps a field to a story.
func filesAbout(login string, kind procedure.Kind, form fields, refs map[string]string) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		for field, story := range refs {
			form[field] = c.Numbers[story]
		}
		Files(login, kind, form)(t, c)
	}
}

// openedBy waits for the case that another one opens.
func openedBy(parent string, kind procedure.Kind) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		systemtest.Eventually(t, parent+" opens a case of "+string(kind), systemtest.SettleLimit, func() bool {
			var d struct {
				Family struct{ Children []record.Case }
			}
			c.As(t, "ops.bai").Get(t, "/cases/"+c.Numbers[parent], &d)
			for _, child := range d.Family.Children {
				if child.Kind == kind {
					c.Numbers[c.Story] = child.Number
				}
			}
			return c.Number() != ""
		})
	}
}

// Says is the act that answers a task without a form.
func Says(login, stage string, a procedure.Answer) ScriptAct { return Fills(login, stage, a, nil) }

// Fills answers a task with an opinion and a file. With changes it sends the whole form: as it is stored,
// with these changes.
func Fills(login, stage string, a procedure.Answer, changes fields) ScriptAct {
	return sends(login, stage, a, changes, nil)
}

// sends is Fills with further members of the request.
func sends(login, stage string, a procedure.Answer, changes, more fields) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		task, who := c.Task(t, c.Number(), stage, login), c.As(t, login)
		body := systemtest.Decision(a, "见附件。", c.Attach(t, login))
		maps.Copy(body, more)

		if changes != nil {
			var d struct{ Filing struct{ Form fields } }
			who.Get(t, "/cases/"+c.Number(), &d)
			maps.Copy(d.Filing.Form, changes)
			body["form"] = d.Filing.Form
		}

		got := who.Do(t, request{Method: "POST", Path: systemtest.ActionsPath(task.ID), Body: body})
		// the stories' suppliers share a contact
		if form, sent := body["form"].(fields); sent && strings.Contains(fmt.Sprint(got), "purchase.sign") {
			var found struct{ Signs []fields }
			who.Post(t, "/cases/"+c.Number()+"/evaluation", fields{"form": form}, &found)
			for _, sign := range found.Signs {
				sign["decision"], sign["reason"] = "cleared", "已经询问，各自独立编制。"
			}
			form["signs"] = found.Signs
			got = who.Do(t, request{Method: "POST", Path: systemtest.ActionsPath(task.ID), Body: body})
		}

		require.Less(t, got.Status, 300, "%s: %s", stage, got)
		systemtest.Eventually(t, stage+" of "+c.Number()+" is answered", systemtest.SettleLimit, func() bool {
			return got.Status == http.StatusOK ||
				!slices.ContainsFunc(c.Look(t, c.Number()).Tasks, func(x record.Task) bool {
					return x.ID == task.ID && x.State == record.TaskOpen
				})
		})
	}
}

func withdraws(login string) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		c.As(t, login).Post(t, "/cases/"+c.Number()+"/actions", fields{
			"action":  procedure.ActWithdraw,
			"opinion": "另行安排。",
		}, nil)
		Ends(t, c.Town, c.Number(), procedure.Withdrawn)
	}
}

// reaches waits for a task.
func reaches(login, stage string) ScriptAct {
	return func(t *testing.T, c ScriptCase) { c.Task(t, c.Number(), stage, login) }
}

// endsWith waits for the end of the case, and compares its result.
func endsWith(state procedure.CaseState, result string) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		Ends(t, c.Town, c.Number(), state)
		require.Contains(t, c.Look(t, c.Number()).Case.Result, result)
	}
}

// publishes waits for a notice of the case that contains a text.
func publishes(text string) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		systemtest.Eventually(t, "a notice of "+c.Number()+" says "+text, systemtest.SettleLimit, func() bool {
			return slices.ContainsFunc(c.Events(t, c.Number()), func(e procedure.Event) bool {
				return e.Type == procedure.NoticePosted && strings.Contains(string(e.Data)+e.Note, text)
			})
		})
	}
}

// voterName is the n-th voter of a community; those with an even n are women.
func voterName(community string, n int) string {
	surnames, given := []rune("陈林周吴郑王冯褚卫蒋沈韩杨朱秦尤许何吕施"), []rune("安平原桦兰宁成亮和文")
	return "示例-" + string(surnames[n%20]) + string(given[n/20]) + string(given[3*(community[1]-'1')+community[3]-'0'])
}

// enrols imports a roll of voters.
func enrols(login, community string, voters int) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		roll := "姓名,身份证号,居民小组,楼栋,单元,房号,类别,是否登记\n"
		for n := range voters {
			id := demo.PersonNumber(fmt.Sprintf("%d%s", 1950+n%40, community), n)
			roll += fmt.Sprintf("%s,%s,1组,1,1,%d,本地户籍,是\n", voterName(community, n), id, 101+n)
		}
		who := c.As(t, login)
		require.NoError(t, who.Upload(t.Context(), "/elections/"+c.Number()+"/roll", "选民名单.csv", []byte(roll),
			map[string]string{"accept": "true"}, nil))
	}
}

// enters enters the count sheet of the n-th ballot.
func enters(login string, n int, sheet fields) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		systemtest.Eventually(t, "the ballot of "+c.Number()+" is open", systemtest.SettleLimit, func() bool {
			var board struct{ Ballots []struct{} }
			c.As(t, login).Get(t, "/elections/"+c.Number(), &board)
			isCount := func(task record.Task) bool { return task.Stage == "count" && task.Unfinished() }
			return len(board.Ballots) == n && slices.ContainsFunc(c.Look(t, c.Number()).Tasks, isCount)
		})
		c.As(t, login).Post(t, fmt.Sprintf("/elections/%s/ballots/%d/sheets", c.Number(), n),
			fields{"station": pollingStation, "count": sheet}, nil)
	}
}

// supplier has an account on the suppliers' pages.
type supplier struct{ name, code string }

var noticeVersion = regexp.MustCompile(`name="notice" value="(\d+)"`)

// submit sends a form of the suppliers' pages, with a file if it names a field for one, and returns the
// page that follows.
func submit(t *testing.T, p *systemtest.Person, path string, values url.Values, file string) string {
	t.Helper()
	q := request{Method: http.MethodPost, Path: "//gys" + path, Body: apiclient.Form(values), Key: apiclient.NoKey}
	switch {
	case values == nil:
		q.Method = http.MethodGet
	case file != "":
		texts := map[string]string{}
		for name := range values {
			texts[name] = values.Get(name)
		}
		q.Body = apiclient.Multipart(texts, apiclient.File{
			Field:   file,
			Name:    "文件.txt",
			Content: []byte("示例文件 " + values.Encode()),
		})
	}

	r, err := p.Send(q)
	require.NoError(t, err)
	require.Equal(t, http.StatusOK, r.Status, "%s: %s", path, r.Body)
	return string(r.Body)
}

func (s supplier) registers(t *testing.T, c ScriptCase) {
	p, password := systemtest.Stranger(c.Base), "Gys-"+c.Password
	notice := noticeVersion.FindStringSubmatch(submit(t, p, "/register", nil, ""))
	submit(t, p, "/register", url.Values{
		"code":     {s.code},
		"name":     {s.name},
		"contact":  {"示例-岑联"},
		"phone":    {"010-5550100"},
		"password": {password},
		"again":    {password},
		"notice":   notice[1:],
	}, "")
	submit(t, p, "/unit", url.Values{"cg": {""}}, "mandate")
}

// bids hands in a sealed offer.
func (s supplier) bids(fen int64) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		p := systemtest.Stranger(c.Base)
		submit(t, p, "/login", url.Values{"code": {s.code}, "password": {"Gys-" + c.Password}}, "")
		page := submit(t, p, "/cg/"+c.Number()+"/offer", url.Values{
			"price":     {fmt.Sprint(fen / 100)},
			"statement": {"每日送餐，每周助浴一次。"},
		}, "files")
		require.Contains(t, page, "已收到")
	}
}

// unseals compares the prices of the opened offers.
func unseals(login string, want map[string]int64) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		var opened struct {
			Offers []struct {
				Supplier string
				Fen      int64
			}
		}
		c.As(t, login).Get(t, "/cases/"+c.Number()+"/offers", &opened)
		got := map[string]int64{}
		for _, o := range opened.Offers {
			got[o.Supplier] = o.Fen
		}
		require.Equal(t, want, got)
	}
}

// books adds an entry to the book of the contract.
func books(login string, entry fields) ScriptAct {
	return func(t *testing.T, c ScriptCase) {
		c.As(t, login).Post(t, "/contracts/"+c.Numbers[c.Story+" contract"]+"/entries", entry, nil)
	}
}
