package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
)

func TestOnlyItsOwnActionTakesAParameter(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		code  string
		sent  TaskAction
		takes ActionView
	}{
		{"return.unexpected", TaskAction{ReturnTo: "file"}, ActionView{Needs: Needs{ReturnTo: []StageRef{{}}}}},
		{"return.unexpected", TaskAction{Mode: "direct"}, ActionView{Needs: Needs{ReturnTo: []StageRef{{}}}}},
		{"signer.unexpected", TaskAction{Removed: "t2"}, ActionView{Action: procedure.ActRemoveSigner}},
		{"happened.day", TaskAction{Happened: &HappenedInput{}}, ActionView{Action: procedure.ActAnswer}},
		{"all.unexpected", TaskAction{All: true}, ActionView{Action: procedure.ActUrge}},
		{"extend.unexpected", TaskAction{Days: 1}, ActionView{Action: procedure.ActExtend}},
	} {
		require.NoError(t, CheckUnusedParameters(Action{ActionView: c.takes}, c.sent), c.code)
		require.ErrorContains(t, CheckUnusedParameters(Action{}, c.sent), c.code)
	}
}

func TestOnlyADisplayedNoticeIsDisplayedAgain(t *testing.T) {
	t.Parallel()
	loaded := Loaded{Notices: []record.Notice{
		{ID: "displayed", Until: "2026-10-12"},
		{ID: "announced"},
		{ID: "replaced", Until: "2026-10-12", State: hook.NoticeReplaced},
	}}
	var republish, other Action
	republish.Needs.Notice = []NoticeRef{{Notice: "displayed"}}
	for i, c := range []struct {
		action Action
		notice string
		days   int
		code   string
	}{
		{republish, "displayed", 3, ""},
		{republish, "announced", 3, "notice.choice"},
		{republish, "replaced", 3, "notice.choice"},
		{republish, "unknown", 3, "notice.choice"},
		{other, "", 0, ""},
		{other, "displayed", 0, "notice.unexpected"},
		{other, "", 1, "notice.unexpected"},
	} {
		_, _, err := loaded.noticeToRepublish(c.action, c.notice, c.days)
		require.Equal(t, c.code, codeOrNone(procedure.AsError(err)), "row %d", i)
	}
}

func TestAnOperatorDoesNotReassignToHimself(t *testing.T) {
	t.Parallel()
	refuses := func(action procedure.Action) sampleRule[bool] {
		o := Action{ActionView: ActionView{Action: action}}
		return ruleOf(t, func(s *sample) bool { return requireOtherHolder(s.Who, o, s.task.Holder) != nil })
	}
	alsoInOffice := func(s *sample) {
		s.Who.Posts = append(s.Who.Posts, record.Post{Unit: "street", Role: procedure.StreetOffice})
	}
	rule := refuses(procedure.ActTransfer)
	rule.gives(false, "another's post", asOperator)
	rule.gives(true, "his second post", asOperator, alsoInOffice)
	rule.gives(true, "himself by name", asOperator, func(s *sample) { s.task.Holder.User = "feng" })
	rule.gives(false, "a colleague by name", asOperator, alsoInOffice, func(s *sample) { s.task.Holder.User = "li" })
	rule.gives(false, "no operator")
	refuses(procedure.ActDelegate).gives(false, "no transfer", asOperator, alsoInOffice)

	inFinance := func(unit string) func(*sample) {
		post := record.Post{Unit: unit, Role: procedure.Member, Placement: record.Placement{Office: "财务科"}}
		return func(s *sample) { s.Who.Posts = append(s.Who.Posts, post) }
	}
	toFinance := func(s *sample) { s.task.Holder.Role = procedure.OfficeRole(procedure.Street, "财务科") }
	rule.gives(true, "his own office", asOperator, toFinance, inFinance("street"))
	rule.gives(false, "its namesake in another unit", asOperator, toFinance, inFinance("elsewhere"))
	rule.gives(false, "another office of his unit", asOperator, toFinance, alsoInOffice)
}
