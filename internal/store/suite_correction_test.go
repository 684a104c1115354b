package store_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/storetest"
)

// correctionEvents are the kinds of event with which testClosedCaseCorrected tests the rebuild.
var correctionEvents = []procedure.EventType{
	procedure.CorrectionProposed, procedure.CorrectionDropped, procedure.CaseCorrected, procedure.OpinionCorrected,
}

// closedCase is a completed case with a notice and a register entry, which both have the wrong contact.
type closedCase struct {
	storetest.Bundle
	*storetest.Script
	t      *testing.T
	notice procedure.Posted
}

func newClosedCase(t *testing.T, b storetest.Bundle) closedCase {
	storetest.SaveTree(t, b)
	s := storetest.File(t, b.Store, storetest.Kind, "XW", "0101", storetest.Now, `{"name":"示例医院","contact":"示例-王芬"}`).
		Enters("结对中")
	notice := procedure.Posted{Notice: procedure.NoticeID(s.Number, 3), Title: "结对公告", Text: "联系人：示例-王芬", From: s.Next}
	storetest.AppendAll(t, b,
		s.Add(procedure.NoticePosted, procedure.SystemEngine, "", notice).Ends(procedure.Completed))
	return closedCase{b, s, t, notice}
}

func (c closedCase) desk() record.Desk {
	desk, err := c.CaseDesk(c.t.Context(), storetest.Everything, c.Number)
	require.NoError(c.t, err)
	return desk
}

// store stores a command that carries the assessment of the right contact, a year after the case has closed.
func (c closedCase) store(
	id string, action procedure.Action, by procedure.Actor, change func(*record.Command),
) record.Command {
	entry := storetest.PartnersRow("结对中")
	entry.Replaces, entry.EnteredAt = 2, c.Script.Events[1].At
	cmd := newAnswer(id, c.Number, by, "")
	cmd.Action, cmd.At = action, storetest.Now.AddDate(1, 0, 0)
	cmd.Fields = json.RawMessage(`{"name":"示例医院","contact":"示例-欧阳芳"}`)
	cmd.NoticeTexts = map[string]procedure.NoticeRecord{c.notice.Notice: {Body: blocks.Pair("现为", "示例-欧阳芳")}}

	cmd.Correction = &procedure.Correction{
		CorrectedFields: procedure.CorrectedFields{Fields: []string{"contact"}, Titles: []string{"联系人"}, Since: 1},
		Base:            c.desk().Case.Seq,
		Confirmers:      []procedure.Confirmer{{Holder: storetest.Office}},
		Notices:         []procedure.Posted{wording.CorrectionNotice(c.notice)},
		Entries:         []procedure.Registered{entry},
	}

	if change != nil {
		change(&cmd)
	}
	storetest.Submit(c.t, c.Bundle, cmd)
	return cmd
}

func (c closedCase) apply(cmd record.Command) error {
	_, err := c.ApplyToClosedCase(c.t.Context(), cmd)
	return err
}

// storeAnswer stores the Officer's answer to the case's last task. Its assessment also corrects the opinion
// of the first task.
func (c closedCase) storeAnswer(id string, answer procedure.Answer) record.Command {
	tasks := c.desk().Tasks
	return c.store(id, procedure.ActAnswer, storetest.Officer, func(cmd *record.Command) {
		cmd.Task = tasks[len(tasks)-1].ID
		cmd.Answer = answer
		cmd.Amended = &procedure.Amended{Title: "结对共建（更正）"}
		cmd.Correction.Opinions = []procedure.CorrectedOpinion{{Task: tasks[0].ID, Answer: tasks[0].Seq}}
		cmd.Opinions = map[int64]string{tasks[0].Seq: "联系人没有错。"}
	})
}

// A closed case takes a correction with a second person, and stays closed on its day. A rebuild gives the
// same projections.
func testClosedCaseCorrected(t *testing.T, bundle storetest.Bundle) {
	bundle = bundle.Reopen(t, storetest.WithCatalog(admission.Procedure())) // for the index of the form
	ctx, closedCase := t.Context(), newClosedCase(t, bundle)
	before := closedCase.desk().Case
	storetest.Refused(t, closedCase.apply(closedCase.store("copy", procedure.ActCopy, storetest.Initiator, nil)),
		procedure.CaseOver().Code)
	for id, outdate := range map[string]func(*record.Command){
		"assessed before the end": func(cmd *record.Command) { cmd.Correction.Base-- },
		"without a confirmer":     func(cmd *record.Command) { cmd.Correction.Confirmers = nil },
	} {
		storetest.Refused(t, closedCase.apply(closedCase.store(id, procedure.ActCorrect, storetest.Initiator, outdate)),
			"form.stale")
	}

	require.NoError(t, closedCase.apply(closedCase.store("first", procedure.ActCorrect, storetest.Initiator, nil)))
	require.NoError(t, closedCase.apply(closedCase.storeAnswer("no", procedure.Object)))
	require.NoError(t, closedCase.apply(closedCase.store("second", procedure.ActCorrect, storetest.Initiator, nil)))
	require.Zero(t, closedCase.desk().Case.OpenTasks)
	waiting, err := bundle.CasesWithOpenTasks(ctx, "", 10)
	require.NoError(t, err)
	require.Len(t, waiting, 1, "the confirmation follows changes of staff")
	require.Equal(t, []string{`0101 "示例医院" 结对中 联系人="示例-王芬"`},
		rowsOf(t, bundle, record.RegisterFilter{Reader: record.AllEntries}))

	yes := closedCase.storeAnswer("yes", procedure.Agree)
	require.NoError(t, closedCase.apply(yes))
	after := closedCase.desk().Case
	again, err := bundle.ApplyToClosedCase(ctx, yes)
	require.NoError(t, err)
	require.Equal(t, after.Seq, again.Seq)
	require.NotEmpty(t, after.ResultNote)
	before.Seq = after.Seq
	before.Title = "结对共建（更正）"
	before.ResultNote = after.ResultNote
	require.Equal(t, before, closedCase.desk().Case, "state, result and the last change stay")
	require.Equal(t, "联系人没有错。", closedCase.desk().Tasks[0].Opinion)

	require.Equal(t, []string{`0101 "示例医院" 结对中 联系人="示例-欧阳芳"`},
		rowsOf(t, bundle, record.RegisterFilter{Reader: record.AllEntries}))
	filing, err := bundle.CaseFiling(ctx, closedCase.Number)
	require.NoError(t, err)
	require.Contains(t, string(filing.Versions[0].Form), "示例-王芬")
	require.Contains(t, string(filing.Form), "示例-欧阳芳")
	require.Equal(t, storetest.Initiator.Title(), filing.Versions[1].By)
	notices, err := bundle.CaseNotices(ctx, closedCase.Number)
	require.NoError(t, err)
	require.Equal(t, []string{notices[1].ID}, notices[0].CorrectedBy)
	require.Contains(t, notices[1].Text, "现为：示例-欧阳芳")
	for word, want := range map[string]int{"欧阳芳": 1, "王芬": 0} {
		found, err := bundle.Cases(ctx, storetest.Everything, record.CaseFilter{Text: word})
		require.NoError(t, err)
		require.Len(t, found.Items, want, word)
	}
	last, err := bundle.LastWorkflowEvent(ctx, closedCase.Number)
	require.NoError(t, err)
	require.Equal(t, procedure.CaseClosed, last.Type)
	verified, err := bundle.VerifyCase(ctx, closedCase.Number)
	require.NoError(t, err)
	require.True(t, verified.IsIntact())

	events, err := bundle.Store.Events(ctx, closedCase.Number, 0, 0)
	require.NoError(t, err)
	require.Subset(t, slicex.Map(events, func(e procedure.Event) procedure.EventType {
		return e.Type
	}), correctionEvents)
	rows := storetest.Dump(t, bundle, everyTable...)
	_, err = bundle.Rebuild(ctx)
	require.NoError(t, err)
	storetest.SameDump(t, rows, storetest.Dump(t, bundle, everyTable...))
}

// Of several corrections that are sent at once, each of them twice, one is proposed.
func testClosedCaseCorrectedTwiceAtOnce(t *testing.T, b storetest.Bundle) {
	c := newClosedCase(t, b)
	var commands []record.Command
	for i := range 4 {
		commands = append(commands, c.store(fmt.Sprint("proposal ", i), procedure.ActCorrect, storetest.Initiator, nil))
	}
	errs := storetest.Race(2*len(commands), func(i int) error { return c.apply(commands[i/2]) })
	winners := storetest.Winners(t, errs, "correction.pending")
	require.Len(t, winners, 2)
	require.Equal(t, winners[0]/2, winners[1]/2)
	require.Len(t, c.desk().Tasks, 1)
}

// The holder of a task that a correction holds is not awaited; the confirmer is.
func testCorrectionHoldsTasks(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	s := storetest.NewScript("XW-ZR-2026-001")
	s.OpenTask("review", storetest.StreetA, nil)
	s.Add(procedure.CorrectionProposed, storetest.Initiator, "", procedure.Proposal{})
	first := s.OpenTask(procedure.ConfirmationStage, storetest.Office, nil)
	s.OpenTask(procedure.ConfirmationStage, storetest.StreetB, nil)

	heldStages := func() (stages []string) {
		storetest.AppendAll(t, b, s)
		items, err := b.PastExpectedAt(t.Context(), storetest.Now.AddDate(0, 3, 0))
		require.NoError(t, err)
		require.True(t, slices.ContainsFunc(items, func(i awaited.Item) bool {
			return i.Stage == procedure.ConfirmationStage
		}))
		for _, item := range items {
			if item.Obstacle == awaited.Correction {
				stages = append(stages, item.Stage)
			}
		}
		return stages
	}
	require.Empty(t, heldStages())

	s.Add(procedure.TaskAnswered, storetest.Officer, "", procedure.Answered{
		Task:   first,
		Stage:  procedure.ConfirmationStage,
		Answer: procedure.Reconsider,
	})
	require.Equal(t, []string{"review"}, heldStages())
}

// A correction notice quotes its notice, so it is public only as long as that is.
func testCorrectionNoticeIsRestrictedLikeItsNotice(t *testing.T, b storetest.Bundle) {
	c := newClosedCase(t, b)
	require.NoError(t, c.apply(c.store("proposal", procedure.ActCorrect, storetest.Initiator, nil)))
	require.NoError(t, c.apply(c.storeAnswer("yes", procedure.Agree)))
	notices, err := b.CaseNotices(t.Context(), c.Number)
	require.NoError(t, err)

	isPublic := func() bool {
		readable, err := b.MayReadNotice(t.Context(), record.Scope{{Users: []string{"stranger"}}}, notices[1].ID,
			"2027-09-01")
		require.NoError(t, err)
		return readable
	}
	require.True(t, isPublic())

	storetest.Exec(t,
		b,
		"INSERT INTO definitions (kind, district, revision, draft, version, retired, proposer, proposer_name, declined)"+
			" VALUES ('"+string(storetest.Kind)+"', 'XW', 1, '', 0, FALSE, '', '', '')",
	)

	storetest.Exec(t, b, "UPDATE notices SET objections_day = '2026-09-08' WHERE id = '"+notices[0].ID+"'")
	require.False(t, isPublic())
}
