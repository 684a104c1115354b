package document_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

type signedBy string

func (s signedBy) IssuerName() string { return string(s) }

func TestTheSignerIsTheLastOfTheIssuersStaffWhoActed(t *testing.T) {
	t.Parallel()
	day := time.Date(2026, 11, 22, 0, 0, 0, 0, time.UTC)
	units := record.Tree{"s": {Name: "望潮街道"}, "c": {Name: "潮声社区"}}
	answer := func(a procedure.Actor, at time.Time) procedure.Event {
		return procedure.Event{Type: procedure.TaskAnswered, Actor: a, At: at}
	}

	events := []procedure.Event{
		answer(procedure.Actor{User: "a", Name: "街道甲", Unit: "s"}, day),
		answer(procedure.Actor{User: "b", Name: "社区乙", Unit: "c"}, day),
		{Type: procedure.TaskRead, Actor: procedure.Actor{User: "c", Name: "只看过", Unit: "c"}, At: day},
		answer(procedure.ResidentOf("c"), day),
		answer(procedure.Actor{User: "d", Name: "后来的", Unit: "s"}, day.Add(time.Second)),
	}
	for data, want := range map[any][2]string{
		signedBy("望潮街道办事处"): {"望潮街道办事处", "街道甲"},
		signedBy("联席会议"):    {"联席会议", ""},
		nil:                 {"潮声社区", "社区乙"},
	} {
		head := document.Head{Day: day}
		head.SetIssuer(data, events, units)
		require.Equal(t, want, [2]string{head.Issuer, head.Signer})
	}
}

func TestTheSignerOfAnActThatWasEnteredLaterIsWhoEnteredIt(t *testing.T) {
	t.Parallel()
	met := procedure.Happened{Day: calendar.Date{Year: 2026, Month: 11, Day: 20}}
	clerk := procedure.Actor{User: "a", Name: "经办人", Unit: "s"}
	convenor := procedure.Actor{User: "b", Name: "召集人", Unit: "s"}
	events := []procedure.Event{
		procedure.NewEvent(procedure.TaskAnswered, met.Time().AddDate(0, 0, -9), clerk, "", procedure.Answered{}),
		procedure.NewEvent(procedure.TaskAnswered, met.Time().AddDate(0, 0, 3), convenor, "",
			procedure.Answered{Happened: &met}),
	}

	head := document.Head{Day: met.Time()}
	head.SetIssuer(nil, events, record.Tree{"s": {Name: "区委社会工作部"}})
	require.Equal(t, "召集人", head.Signer)
}

func TestATaskThatWasHandedOnDoesNotChangeTheIssuer(t *testing.T) {
	t.Parallel()
	day := time.Date(2026, 11, 20, 9, 0, 0, 0, calendar.Zone)
	helper := procedure.Actor{User: "a", Name: "代办人", Unit: "other"}
	events := []procedure.Event{
		procedure.NewEvent(procedure.TaskMoved, day, procedure.SystemEngine, "",
			procedure.Moved{Task: "t", Seat: &procedure.Holder{Unit: "s"}}),
		procedure.NewEvent(procedure.TaskAnswered, day, helper, "", procedure.Answered{Task: "t"}),
	}

	head := document.Head{Day: day}
	head.SetIssuer(nil, events, record.Tree{"s": {Name: "望潮街道"}, "other": {Name: "区民政局"}})
	require.Equal(t, [2]string{"望潮街道", ""}, [2]string{head.Issuer, head.Signer})
}

func TestATemplateMayNameTheMarkOfItsNumbers(t *testing.T) {
	t.Parallel()
	for source, want := range map[string]string{"{{发文字号}}": "望潮街道", "{{发文字号： 望办函}}": "望办函", "{{签发人}}": ""} {
		template, err := kindOf(source).Open(nil)
		require.NoError(t, err)
		mark, numbered := template.SerialMark("望潮街道办事处、区民政局")
		require.Equal(t, want != "", numbered, source)
		require.True(t, !numbered || mark == want, mark)
	}
	_, err := kindOf("{{社区：字}}").Open(nil)
	require.ErrorContains(t, err, "无法识别的占位符")
}
