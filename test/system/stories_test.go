package system

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
	"gongzhi/server/caseapi"
	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

// urgent is an application for what the government has declared an emergency: it starts tomorrow.
func urgent(t *testing.T, title string) admission.Form {
	t.Helper()
	f := systemtest.Application(title, "0101", "0201")
	f.Start, f.End = released.Civil("2026-09-08"), released.Civil("2026-10-30")
	f.Urgent, f.Declaration = true, "云政发〔2026〕9 号（示例）"
	return f
}

// TestUrgentMatterIsRegularised: it may start tomorrow, the communities are told at once, and it stays when
// all follows in time.
func TestUrgentMatterIsRegularised(t *testing.T) {
	t.Parallel()
	_, w := systemtest.Demonstration(t)
	number := w.File(t, "wjj.wu", admission.Kind, urgent(t, "台风后入户排查"))
	var copies struct{ Items []record.Copy }
	director := w.As(t, "sq0101.tao")
	director.Get(t, "/copies?unread=true", &copies)
	i := slices.IndexFunc(copies.Items, func(c record.Copy) bool { return c.Case == number })
	require.GreaterOrEqual(t, i, 0, "the community was not told")
	require.Contains(t, copies.Items[i].Why, "紧急事项先行开展")
	require.Equal(t, http.StatusOK, director.Post(t, "/copies/"+copies.Items[i].ID+"/read", nil, nil).Status)

	w.Approve(t, number, "sq0101.tao", "sq0201.xie")
	w.Jump(t, systemtest.Moment(t, "2026-09-30 10:00")) // long past the ten working days
	require.True(t, w.Look(t, number).Case.State.Open(), "%+v", w.Look(t, number).Case)
	require.True(t, slices.ContainsFunc(w.List(t, "current").Items, func(x procedure.ListItem) bool {
		return x.Case == number
	}))
	w.Answer(t, "wjj.wu", number, "funding", procedure.Paid, "", w.Attach(t, "wjj.wu"))
}

// TestUrgentMatterLapses: a matter that nobody has regularised within ten working days is void. One that has reached
// the joint review gets five more, since the meeting may have decided it.
func TestUrgentMatterLapses(t *testing.T) {
	t.Parallel()
	_, w := systemtest.Demonstration(t)
	number := w.File(t, "wjj.wu", admission.Kind, urgent(t, "台风后入户排查"))
	w.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	w.Task(t, number, "street-hearing", "jd01.jin")
	first := lapse(t, w, number)
	w.Jump(t, first.Add(time.Minute))
	systemtest.Eventually(t, "the period is extended", systemtest.SettleLimit,
		func() bool { return lapse(t, w, number).After(first) })

	void := lapse(t, w, number)
	w.Jump(t, void.Add(-time.Minute))
	require.Equal(t, procedure.Running, w.Look(t, number).Case.State)

	w.Jump(t, void.Add(time.Minute))
	// the work that was done is paid all the same
	w.Answer(t, "wjj.wu", number, "funding", procedure.Paid, "", w.Attach(t, "wjj.wu"))
	for _, login := range []string{"sq0101.tao", "sq0201.xie"} {
		w.Answer(t, login, number, "handover", procedure.Received, "")
	}

	systemtest.Eventually(t, "the matter lapses", systemtest.SettleLimit,
		func() bool { return !w.Look(t, number).Case.State.Open() })
	d := w.Look(t, number)
	require.Equal(t, procedure.Lapsed, d.Case.State)
	require.Contains(t, d.Case.Result, "逾期未补办")
	for _, task := range d.Tasks {
		require.NotEqual(t, record.TaskOpen, task.State, "%s is still in somebody's court", task.Title)
	}

	r := w.As(t, "jd01.jin").Do(t, request{
		Method: "POST",
		Path:   "/cases/" + number + "/actions",
		Body:   map[string]any{"action": "copy", "target": map[string]any{"unit": "XW-01", "role": "street_office"}},
	})
	require.Equal(t, http.StatusConflict, r.Status, "%s", r)
}

// lapse is the moment at which an urgent matter is void, as its deadline says.
func lapse(t *testing.T, w *systemtest.Town, number string) time.Time {
	t.Helper()
	for _, d := range w.Look(t, number).Deadlines {
		if d.Title == "紧急事项补办时限" {
			return d.Deadline.Day.End()
		}
	}
	t.Fatalf("%s has no deadline of regularisation: %+v", number, w.Look(t, number).Deadlines)
	return time.Time{}
}

// testOneClickRefusal: the receipt is valid at once, and the case ends when the department stops.
func testOneClickRefusal(t *testing.T, w *systemtest.Town) {
	number := w.File(t, "sq0101.tao", refusal.Kind, refusal.Form{
		Matter:     "督促商户扫码率达到 95%",
		Department: "XW-SWJ",
		Demanded:   "2026-09-04",
		Reason:     refusal.Negative,
	})
	var receipt procedure.Issued
	for _, e := range w.Events(t, number) {
		if e.Type == procedure.ReceiptIssued {
			require.NoError(t, json.Unmarshal(e.Data, &receipt))
		}
	}
	require.Equal(t, number, receipt.Receipt)
	require.Contains(t, receipt.Text, "槐荫社区于 2026年9月4日（周五） 收到区商务局布置的工作「督促商户扫码率达到 95%」")
	require.Contains(t, receipt.Text, "予以拒绝")

	r := w.As(t, "wjj.wu").Do(t, request{Method: "GET", Path: "/cases/" + number})
	require.Equal(t, http.StatusNotFound, r.Status, "a department that has nothing to do with it")
	require.Equal(t, procedure.Running, w.Look(t, number).Case.State)
	w.Answer(t, "swj.zhou", number, "response", refusal.Stop, "")
	systemtest.Eventually(t, "the refusal is complete", systemtest.SettleLimit, func() bool {
		return w.Look(t, number).Case.State == procedure.Completed
	})

	// A department refuses nothing, and nobody can be refused for a day that has not come.
	r = w.As(t, "swj.zhou").Do(t, request{
		Method: "POST",
		Path:   "/cases",
		Body:   systemtest.Filing(refusal.Kind, map[string]any{"matter": "x"}),
	})
	require.Equal(t, http.StatusForbidden, r.Status, "%s", r)
	r = w.As(t, "sq0101.tao").Do(t, request{
		Method: "POST",
		Path:   "/cases",
		Body:   systemtest.Filing(refusal.Kind, sampleform.Refusal("XW-SWJ", released.Civil("2026-09-30"))),
	})
	require.True(t, r.Says("refusal.future"), "%s", r)
}

// TestListRevision: three changes become version n+1, and the comparison of the versions shows exactly them.
func TestListRevision(t *testing.T) {
	t.Parallel()
	_, town := systemtest.Demonstration(t)
	old := town.List(t, "current")
	changed, removed := old.Items[0], old.Items[1]
	changed.Part = "只转告，不登记"
	form := revision.Form{
		Title: "2026 年秋季调整",
		Why:   "半年来的变化",
		Changes: []procedure.ListChange{
			{Op: "add", Item: procedure.ListItem{Title: "代收快递", Kind: "negative", Department: "不得要求社区", Basis: "示例"}},
			{Op: "change", Item: changed},
			{Op: "remove", Item: removed},
		},
	}
	r := town.As(t, "tjj.sun").
		Do(t, request{Method: "POST", Path: "/cases", Body: systemtest.Filing(revision.Kind, form)})
	require.Equal(t, http.StatusForbidden, r.Status, "only the office may: %s", r)
	number := town.File(t, "office.qian", revision.Kind, form)
	town.Answer(t, "jd01.jin", number, "hearing", procedure.Agree, "")
	town.Answer(t, "jd02.wei", number, "hearing", procedure.AgreeIf, "保留一个月过渡")
	town.Answer(t, "lxh.zhao", number, "decision", procedure.Agree, "")
	town.Answer(t, "office.xu", number, "publication", procedure.Publish, "")
	systemtest.Eventually(t, "the revision is complete", systemtest.SettleLimit, func() bool {
		return town.Look(t, number).Case.State == procedure.Completed
	})

	v := town.List(t, "current")
	require.Equal(t, "2026.3", v.Version)
	require.Equal(t, old.Version, v.Base)
	require.Len(t, v.Items, len(old.Items))
	require.Len(t, town.List(t, old.Version).Items, len(old.Items), "an old version never changes")
	var diff caseapi.ListDiff
	town.As(t, "sq0101.tao").Get(t, "/lists/"+demo.District+"/diff?from="+old.Version+"&to="+v.Version, &diff)
	var ops []string
	for _, c := range diff.Changes {
		switch c.Op {
		case "add":
			require.Nil(t, c.Old)
			ops = append(ops, "add "+c.New.Title)
		case "change":
			require.Equal(t, changed, *c.New)
			require.Equal(t,
				old.Items[slices.IndexFunc(old.Items, func(i procedure.ListItem) bool { return i.No == c.No })], *c.Old)
			ops = append(ops, "change "+c.New.Title)
		case "remove":
			require.Nil(t, c.New)
			ops = append(ops, "remove "+c.Old.Title)
		}
	}
	require.ElementsMatch(t, []string{"add 代收快递", "change " + changed.Title, "remove " + removed.Title}, ops)

	// The notice of the new list is public; the old list, which was imported, is no longer in force.
	var notices record.Page[cases.NoticeView]
	town.As(t, "sq0101.tao").Get(t, "/notices?kind=list&limit=2", &notices)
	require.Equal(t, []string{"2026.3", "2026.2"}, []string{notices.Items[0].Version, notices.Items[1].Version})
	require.Equal(t, []bool{true, false}, []bool{notices.Items[0].Open, notices.Items[1].Open})
	require.Equal(t, number, notices.Items[0].Case)
	require.Equal(t, "2026.3", notices.Items[1].ReplacedBy)
}
