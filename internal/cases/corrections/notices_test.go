package corrections

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/worklist"
)

func TestANoticeIsDeclaredVoidOnceIfTheCaseGoesBack(t *testing.T) {
	t.Parallel()
	goesBack := func(by string) func(*sample) {
		return func(s *sample) {
			var result procedure.PostedNotice
			result.Notice, result.Actor.User = "result", by
			s.Rework, s.noticeTexts = &procedure.Rework{}, map[string]procedure.NoticeRecord{}
			s.Intake.Corrections.Retracted = func(procedure.Progress) []procedure.PostedNotice {
				return []procedure.PostedNotice{result}
			}
		}
	}

	posted := func(notice procedure.Posted) func(*sample) {
		return func(s *sample) { s.Events = []procedure.Event{eventWithData(t, procedure.NoticePosted, notice)} }
	}
	rule := ruleOf(t, func(s *sample) bool {
		s.retractNotices()
		return len(s.Correction.Notices) == 1 && s.Correction.Notices[0].Retracts
	}, goesBack(""))
	rule.gives(true, "the result")
	rule.gives(true, "instead of its correction", func(s *sample) {
		s.Correction.Notices = []procedure.Posted{{Corrects: "result"}}
	})
	rule.gives(false, "the case does not go back", func(s *sample) { s.Rework = nil })
	rule.gives(false, "the procedure names none", func(s *sample) { s.Intake.Corrections.Retracted = nil })
	rule.gives(false, "a person has posted it", goesBack("li"))
	rule.gives(false, "it is void already", posted(procedure.Posted{Corrects: "result", Retracts: true}))
	rule.gives(true, "it was only corrected", posted(procedure.Posted{Corrects: "result"}))
	rule.gives(true, "another is void", posted(procedure.Posted{Corrects: "roll", Retracts: true}))
}

func TestWhichNoticesGetACorrectionNotice(t *testing.T) {
	t.Parallel()
	plan := procedure.Posted{Notice: "n1", What: "plan"}
	payeeIs := func(name string) func(*sample) {
		return func(s *sample) { s.is.form = []byte(`{"payee":"` + name + `"}`) }
	}
	writesPayee := func(asFact bool) func(*sample) {
		return func(s *sample) {
			s.Intake.WriteNotice = func(_ procedure.Posted, form []byte, _ []procedure.Event,
			) (procedure.Content, error) {
				if asFact {
					return procedure.Content{Facts: json.RawMessage(form)}, nil
				}
				return procedure.Content{Body: blocks.Text(string(form))}, nil
			}
		}
	}
	writesOpinion := func(s *sample) {
		s.Intake.WriteNotice = func(_ procedure.Posted, _ []byte, before []procedure.Event) (procedure.Content, error) {
			return procedure.Content{Body: blocks.Text(before[0].Note)}, nil
		}
	}
	correctsOpinion := func(s *sample) {
		s.slips = []slip{{field: "payee"}, {opinion: "一户"}}
		s.was.events, s.is.events = []procedure.Event{{Note: "张三"}}, []procedure.Event{{Note: "一户"}}
	}
	unaffected := func(s *sample) {
		s.Intake.Corrections.Unaffected = func(procedure.Progress) []string { return []string{"n1"} }
	}
	supersedes := func(id string) func(*sample) {
		return func(s *sample) {
			board, err := hook.NewNoticeBoard(hook.Intake{}, nil, nil)
			require.NoError(t, err)
			board.Mark(id, hook.Overtaking{State: hook.NoticeReplaced})
			s.board = *board
		}
	}
	posted := func(notice procedure.Posted, by string) sampleRule[bool] {
		event := eventWithData(t, procedure.NoticePosted, notice)
		event.Actor.User = by
		return ruleOf(t, func(s *sample) bool {
			_, err := s.assessNotice(t.Context(), event, nil)
			require.NoError(t, err)
			assert.Len(t, s.noticeTexts, len(s.Correction.Notices))
			return len(s.Correction.Notices) == 1 && s.Correction.Notices[0].Corrects == "n1"
		}, payeeIs("乙"), func(s *sample) {
			s.was.form, s.noticeTexts = []byte(`{"payee":"甲"}`), map[string]procedure.NoticeRecord{}
		}, writesPayee(false))
	}
	rule := posted(plan, "")

	rule.gives(false, "nothing in it changes", payeeIs("甲"))
	rule.gives(true, "its text changes")
	rule.gives(true, "only its facts change", writesPayee(true))
	rule.gives(false, "a later notice has replaced it", supersedes("n1"))
	rule.gives(true, "another was replaced", supersedes("n0"))
	rule.gives(false, "the fields do not matter in it", unaffected)
	rule.gives(false, "nor does the corrected opinion", unaffected, correctsOpinion)
	rule.gives(true, "but it encloses the corrected opinion", unaffected, correctsOpinion, writesOpinion)
	rule.gives(false, "it is void", func(s *sample) {
		retraction := procedure.Posted{Corrects: "n1", Retracts: true}
		s.Events = []procedure.Event{eventWithData(t, procedure.NoticePosted, retraction)}
	})
	posted(plan, "li").gives(false, "a person has written it")
	posted(procedure.Posted{Notice: "n1", What: "plan", Corrects: "n0"}, "").gives(false, "it is a correction itself")
	posted(procedure.Posted{Notice: "n1", Version: "2026.3"}, "").gives(true, "it announces a list")
	posted(procedure.Posted{Notice: "n1"}, "").gives(false, "its kind is unknown")
	posted(procedure.Posted{Notice: "n1"}, "").gives(true, "an earlier release has posted it", func(s *sample) {
		s.Intake.ReadFormerNotice = func(procedure.Filing, procedure.Posted) (procedure.Posted, error) {
			return plan, nil
		}
	})
}

func TestWhatTheNoticeOfAListSaysAboutTheWork(t *testing.T) {
	t.Parallel()
	work := worklist.Work{Title: "排查", Content: "入户排查", From: "2026-10-15"}
	published := func(kind procedure.EventType, version, op, fields string) func(*sample) {
		list := procedure.Published{Version: version, Why: "到期退出：旧名", Changes: []procedure.ListChange{{Op: op}}}
		event := eventWithData(t, kind, list)
		event.Fields = []byte(fields)
		return func(s *sample) { s.is.events = []procedure.Event{event} }
	}
	entryIs := func(entry *worklist.Work) func(*sample) {
		return func(s *sample) {
			s.Intake.ListEntry = func([]byte, []procedure.Event, func([]string) ([]string, error),
			) (*worklist.Work, error) {
				return entry, nil
			}
		}
	}
	rule := ruleOf(t, func(s *sample) blocks.Body {
		body, err := s.writeEnclosure(s.is, procedure.Posted{Version: "2026.3"})
		require.NoError(t, err)
		return body
	}, entryIs(&work), published(procedure.ListPublished, "2026.3", "add", ""))

	rule.gives(blocks.Text("准入：排查"), "an early notice only names it")
	rule.gives(blocks.Join(blocks.Text("准入：排查"), work.Describe()), "a later one describes it",
		published(procedure.ListPublished, "2026.3", "add", "{}"))
	rule.gives(blocks.Text("附条件准入：排查"), "it has conditions", entryIs(&worklist.Work{Title: "排查", Conditions: "限一次"}))
	rule.gives(blocks.Text("到期退出：排查"), "it is removed", published(procedure.ListPublished, "2026.3", "remove", ""))
	rule.gives(nil, "another version of the list", published(procedure.ListPublished, "2026.2", "add", ""))
	rule.gives(nil, "another event", published(procedure.NoticePosted, "2026.3", "add", ""))
	rule.gives(nil, "the case admits no work", entryIs(nil))
	rule.gives(nil, "its procedure has no list", func(s *sample) { s.Intake.ListEntry = nil })
}

func TestAResultThatQuotesAWrongValueGetsAnErratum(t *testing.T) {
	t.Parallel()
	corrects := func(was, is string) func(*sample) {
		return func(s *sample) {
			s.Stored = []procedure.Event{{Seq: 1, Type: procedure.CaseStarted, Fields: []byte(was)}}
			s.is.form = []byte(is)
		}
	}
	rule := ruleOf(t, func(s *sample) string {
		erratum, err := s.writeErratum()
		require.NoError(t, err)
		return erratum
	}, corrects(`{"payee":"甲"}`, `{"payee":"乙"}`), func(s *sample) {
		s.Proc.Schema = []byte(`{"properties":{"payee":{"title":"收款人"},"phone":{}}}`)
		s.Case.Result, s.Progress.Closing = "已付给甲", &procedure.Closing{}
		s.Progress.Closing.Seq = 2
	})

	rule.gives("「收款人」应为 乙", "it quotes the payee")
	rule.gives("", "it quotes another value", corrects(`{"payee":"丙"}`, `{"payee":"乙"}`))
	rule.gives("", "the field was empty", corrects(`{}`, `{"payee":"乙"}`))
	rule.gives("", "it is private", corrects(`{"phone":"甲"}`, `{"phone":"乙"}`))
	rule.gives("", "the case is open", func(s *sample) { s.Progress.Closing = nil })
}
